package dev.lanekeeper.spring.autoconfigure;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.engine.BatchInterceptor;
import dev.lanekeeper.engine.MessageInterceptor;
import dev.lanekeeper.engine.MessageInterceptor.Invocation;
import dev.lanekeeper.spring.OutboxTemplate;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalApplicationListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Runs the after-commit actions that handlers have registered in one transaction. Each runs inside
 * the interceptors of its own message, and its failure affects no other message. Confined to one
 * thread.
 */
final class HandlerActions {

  private static final Logger log = LoggerFactory.getLogger(HandlerActions.class);

  /** The prefixes of the synchronizations that manage resources, and run no application code. */
  private static final List<String> INFRASTRUCTURE =
      List.of(
          "org.mybatis.",
          "org.springframework.jdbc.",
          "org.springframework.orm.",
          OutboxTemplate.class.getName(),
          SpringTransaction.class.getName());

  private record Call(List<Message> messages, List<MessageInterceptor> interceptors) {

    void surround(int index, Invocation action) throws Exception {
      if (index == interceptors.size()) {
        action.proceed();
      } else if (messages.size() == 1) {
        interceptors.get(index).intercept(messages.getFirst(), () -> surround(index + 1, action));
      } else {
        ((BatchInterceptor) interceptors.get(index))
            .interceptBatch(messages, () -> surround(index + 1, action));
      }
    }
  }

  private final IdentityHashMap<TransactionSynchronization, Call> calls = new IdentityHashMap<>();
  private final Set<Call> failedCalls = new HashSet<>();
  private final DataSource dataSource;

  HandlerActions(DataSource dataSource) {
    this.dataSource = dataSource;
  }

  /** Runs a handler, and assigns the actions that it registers to its messages. */
  void collect(List<Message> messages, List<MessageInterceptor> interceptors, Invocation handler)
      throws Exception {
    Set<TransactionSynchronization> earlier =
        new HashSet<>(TransactionSynchronizationManager.getSynchronizations());
    handler.proceed();
    Call call =
        new Call(
            messages,
            interceptors.stream().filter(MessageInterceptor::surroundsAfterCommit).toList());
    applicationActions()
        .filter(action -> !earlier.contains(action))
        .forEach(action -> calls.put(action, call));
  }

  static boolean isAfterCommit(Method callback) {
    return callback.getName().equals("afterCommit") || callback.getName().equals("afterCompletion");
  }

  /** Runs an action's {@code afterCommit} or {@code afterCompletion}, and logs its failure. */
  void run(TransactionSynchronization action, Method callback, Runnable code) {
    Call call = calls.get(action);
    // As in a transaction of its own, a failure skips the later afterCommit calls of one message.
    if (callback.getName().equals("afterCommit") && failedCalls.contains(call)) {
      return;
    }
    Runnable logged =
        () -> {
          try {
            code.run();
          } catch (RuntimeException | LinkageError | AssertionError failure) {
            log.warn("an after-commit action failed; its transaction is committed", failure);
            if (call != null && call.messages().size() == 1) {
              failedCalls.add(call);
            }
          }
        };
    if (call == null || call.interceptors().isEmpty() || !overrides(action, callback.getName())) {
      logged.run();
    } else {
      runIntercepted(call, logged);
    }
  }

  /** Runs the action exactly once, whatever the interceptors do. */
  private void runIntercepted(Call call, Runnable action) {
    AtomicBoolean hasRun = new AtomicBoolean();
    Runnable once =
        () -> {
          if (!hasRun.getAndSet(true)) {
            action.run();
          }
        };
    try (WriteGuard guard = new WriteGuard(dataSource)) {
      call.surround(0, () -> guard.exempt(once));
    } catch (Exception failure) {
      log.warn(
          "an interceptor failed around an after-commit action, which runs anyway; if it sets no"
              + " context, let its surroundsAfterCommit() return false: {}",
          failure.toString());
    }
    once.run();
  }

  /** Returns whether application code waits to run before the current transaction commits. */
  static boolean hasBeforeCommitAction() {
    return applicationActions().anyMatch(HandlerActions::runsBeforeCommit);
  }

  private static boolean runsBeforeCommit(TransactionSynchronization action) {
    // The action of a @TransactionalEventListener has all callbacks, and hides its listener.
    DirectFieldAccessor fields = new DirectFieldAccessor(action);
    if (fields.isReadableProperty("listener")
        && fields.getPropertyValue("listener")
            instanceof TransactionalApplicationListener<?> listener) {
      return listener.getTransactionPhase() == TransactionPhase.BEFORE_COMMIT;
    }
    return overrides(action, "beforeCommit");
  }

  private static Stream<TransactionSynchronization> applicationActions() {
    return TransactionSynchronizationManager.getSynchronizations().stream()
        .filter(
            action -> INFRASTRUCTURE.stream().noneMatch(action.getClass().getName()::startsWith));
  }

  private static boolean overrides(TransactionSynchronization action, String callback) {
    return Stream.of(action.getClass().getMethods())
        .anyMatch(method ->
            method.getName().equals(callback)
                && method.getDeclaringClass() != TransactionSynchronization.class);
  }
}
