package dev.lanekeeper.worker.handler;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.Reconciliation;
import dev.lanekeeper.program.jdbc.ApplicationSql;
import java.time.Duration;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Wraps a handler from a user's jars. Sets their class loader as the context class loader, so that
 * libraries load their own classes instead of the worker's. Also keeps the handler's SQL from being
 * translated. Thread-safe.
 */
@SuppressWarnings("try") // close() propagates whatever the handler throws.
final class ContextHandler implements EffectHandler, AutoCloseable {
  private final MessageHandler handler;
  private final ClassLoader classLoader;

  private ContextHandler(MessageHandler handler, ClassLoader classLoader) {
    this.handler = handler;
    this.classLoader = classLoader;
  }

  static ContextHandler create(HandlerProvider provider, ClassLoader classLoader) throws Exception {
    MessageHandler handler = withClassLoader(classLoader, provider::create);
    return new ContextHandler(requireNonNull(handler, "create() returned null"), classLoader);
  }

  @Override
  public Optional<String> handle(Message message, Handle handle) throws Exception {
    return withClassLoader(
        classLoader, () -> ApplicationSql.run(handle, () -> handler.handle(message, handle)));
  }

  @Override
  public boolean hasEffect(Message message) {
    return handler instanceof EffectHandler effects
        && withClassLoader(classLoader, () -> effects.hasEffect(message));
  }

  @Override
  public Optional<String> call(Message message, IdempotencyKey key) throws Exception {
    return withClassLoader(classLoader, () -> effects().call(message, key));
  }

  @Override
  public Reconciliation reconcile(Message message, IdempotencyKey key) throws Exception {
    return withClassLoader(classLoader, () -> effects().reconcile(message, key));
  }

  @Override
  public Optional<String> settle(Message message, Optional<String> result, Handle handle)
      throws Exception {
    return withClassLoader(
        classLoader,
        () -> ApplicationSql.run(handle, () -> effects().settle(message, result, handle)));
  }

  @Override
  public Duration longestCall(Message message) {
    return withClassLoader(classLoader, () -> effects().longestCall(message));
  }

  @Override
  public boolean mayCallAgain(Message message) {
    return withClassLoader(classLoader, () -> effects().mayCallAgain(message));
  }

  private EffectHandler effects() {
    return (EffectHandler) handler;
  }

  @Override
  public Optional<String> messageGroupOf(Message message) {
    return withClassLoader(classLoader, () -> handler.messageGroupOf(message));
  }

  @Override
  public boolean canShareTransactions() {
    return withClassLoader(classLoader, handler::canShareTransactions);
  }

  @Override
  public boolean isIdempotent() {
    return withClassLoader(classLoader, handler::isIdempotent);
  }

  @Override
  public void repeated(Message message, String result) throws Exception {
    withClassLoader(
        classLoader,
        () -> {
          handler.repeated(message, result);
          return true;
        });
  }

  @Override
  public void close() throws Exception {
    if (handler instanceof AutoCloseable closeable) {
      withClassLoader(
          classLoader,
          () -> {
            closeable.close();
            return true;
          });
    }
  }

  private interface Call<T, X extends Exception> {
    T run() throws X;
  }

  private static <T, X extends Exception> T withClassLoader(
      ClassLoader classLoader, Call<T, X> call) throws X {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(classLoader);
    try {
      return call.run();
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
