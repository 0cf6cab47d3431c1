package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.Reconciliation;
import dev.lanekeeper.common.jdbc.ApplicationSql;
import dev.lanekeeper.core.store.effect.EffectKey;
import dev.lanekeeper.engine.BatchInterceptor;
import dev.lanekeeper.engine.MessageInterceptor;
import dev.lanekeeper.engine.NonTransactionalHandler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wraps an application's handler. Runs the interceptors, exempts the handler's SQL from the dialect
 * translation that Lanekeeper applies to its own statements, and makes each call in the handler's
 * {@link HandlerScope}. Thread-safe.
 */
// close() propagates any exception from closing the wrapped handler, even InterruptedException.
@SuppressWarnings("try")
public sealed class ApplicationHandler implements EffectHandler, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(ApplicationHandler.class);
  private final MessageHandler handler;
  private final HandlerScope scope;
  private final List<MessageInterceptor> interceptors;

  private ApplicationHandler(
      MessageHandler handler, HandlerScope scope, List<MessageInterceptor> interceptors) {
    this.interceptors = interceptors;
    this.handler = handler;
    this.scope = scope;
  }

  /** Wraps a handler. The result takes batches if the handler and all interceptors do. */
  public static ApplicationHandler of(
      MessageHandler handler, HandlerScope scope, List<MessageInterceptor> interceptors) {
    if (handler instanceof NonTransactionalHandler) {
      return new NonTransactional(handler, scope, interceptors);
    }
    if (handler instanceof BatchHandler) {
      Optional<MessageInterceptor> single =
          interceptors.stream().filter(it -> !(it instanceof BatchInterceptor)).findFirst();
      if (single.isEmpty()) {
        return new OfBatches(handler, scope, interceptors);
      }
      log.warn(
          "a batch handler gets one message at a time, because the interceptor {} is not a BatchInterceptor",
          single.get().getClass().getName());
    }
    return new ApplicationHandler(handler, scope, interceptors);
  }

  @Override
  public Optional<String> handle(Message message, Handle handle) throws Exception {
    return intercepted(
        message, () -> ApplicationSql.run(handle, () -> handler.handle(message, handle)));
  }

  @Override
  public boolean hasEffect(Message message) {
    return handler instanceof EffectHandler effects && scope.call(() -> effects.hasEffect(message));
  }

  @Override
  public Optional<String> call(Message message, IdempotencyKey key) throws Exception {
    return intercepted(message, () -> effects().call(message, key));
  }

  @Override
  public Reconciliation reconcile(Message message, IdempotencyKey key) throws Exception {
    return intercepted(message, () -> effects().reconcile(message, key));
  }

  @Override
  public Optional<String> settle(Message message, Optional<String> result, Handle handle)
      throws Exception {
    return intercepted(
        message, () -> ApplicationSql.run(handle, () -> effects().settle(message, result, handle)));
  }

  @Override
  public Duration longestCall(Message message) {
    return scope.call(() -> effects().longestCall(message));
  }

  @Override
  public boolean mayCallAgain(Message message) {
    return scope.call(() -> effects().mayCallAgain(message));
  }

  private EffectHandler effects() {
    return (EffectHandler) handler;
  }

  @Override
  public Optional<String> messageGroupOf(Message message) {
    return scope.call(() -> handler.messageGroupOf(message));
  }

  @Override
  public boolean canShareTransactions() {
    return scope.call(handler::canShareTransactions);
  }

  @Override
  public List<String> setUpStatements() {
    return scope.call(handler::setUpStatements);
  }

  @Override
  public void repeated(Message message, String result) throws Exception {
    intercepted(
        message,
        () -> {
          handler.repeated(message, result);
          return true;
        });
  }

  @Override
  public void close() throws Exception {
    if (handler instanceof AutoCloseable closeable) {
      scope.call(() -> {
        closeable.close();
        return true;
      });
    }
  }

  private <T> T intercepted(Message message, Callable<T> code) throws Exception {
    return intercepted((interceptor, next) -> interceptor.intercept(message, next), code);
  }

  private <T> T intercepted(Interception.Entry entry, Callable<T> code) throws Exception {
    return scope.call(() -> Interception.call(interceptors, entry, code));
  }

  private static final class OfBatches extends ApplicationHandler implements BatchHandler {

    OfBatches(MessageHandler handler, HandlerScope scope, List<MessageInterceptor> interceptors) {
      super(handler, scope, interceptors);
    }

    @Override
    public void handleBatch(List<Message> messages, Handle handle) throws Exception {
      ApplicationSql.Work<Boolean, Exception> call =
          () -> {
            ((BatchHandler) super.handler).handleBatch(messages, handle);
            return true;
          };
      super.intercepted(
          (interceptor, next) -> ((BatchInterceptor) interceptor).interceptBatch(messages, next),
          () -> ApplicationSql.run(handle, call));
    }
  }

  private static final class NonTransactional extends ApplicationHandler
      implements NonTransactionalHandler {

    NonTransactional(
        MessageHandler handler, HandlerScope scope, List<MessageInterceptor> interceptors) {
      super(handler, scope, interceptors);
    }

    @Override
    public void handle(Message message) throws Exception {
      call(message, EffectKey.of(message).idempotencyKey());
    }

    /** Runs no interceptor, because the handler has no code for this step. */
    @Override
    public Optional<String> settle(Message message, Optional<String> result, Handle handle) {
      return result;
    }
  }
}
