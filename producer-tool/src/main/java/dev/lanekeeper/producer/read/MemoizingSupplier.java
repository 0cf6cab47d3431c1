package dev.lanekeeper.producer.read;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Computes a value on first use and caches it. Not thread-safe. */
final class MemoizingSupplier<T> implements Supplier<T> {
  private final Supplier<T> source;
  private @Nullable T value;

  MemoizingSupplier(Supplier<T> source) {
    this.source = source;
  }

  @Override
  public T get() {
    T result = value == null ? source.get() : value;
    value = result;
    return result;
  }
}
