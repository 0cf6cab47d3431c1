package dev.lanekeeper.engine.internal.runtime;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.common.settings.ValueType;
import dev.lanekeeper.engine.Configurable;
import dev.lanekeeper.engine.MessageInterceptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The base class of the engine's builder and of each consumer's builder. Collects their settings
 * and message interceptors. Not thread-safe.
 */
abstract class ConfigurationScope<B> implements Configurable<B> {
  /** A setting as the user has given it. */
  record Entry(String name, String value, Optional<String> origin) {}

  final List<Entry> entries = new ArrayList<>();
  final List<MessageInterceptor> interceptors = new ArrayList<>();

  abstract B self();

  @Override
  public B set(String name, Object value) {
    return add(name, value, Optional.empty());
  }

  @Override
  public B set(String name, Object value, String origin) {
    return add(name, value, Optional.of(origin));
  }

  private B add(String name, Object value, Optional<String> origin) {
    entries.add(
        new Entry(
            requireNonNull(name, "name"), ValueType.format(requireNonNull(value, name)), origin));
    return self();
  }

  @Override
  public B interceptor(MessageInterceptor interceptor) {
    interceptors.add(requireNonNull(interceptor, "interceptor"));
    return self();
  }
}
