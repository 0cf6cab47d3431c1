package dev.lanekeeper.worker.monitor;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.message.DecodedMessage;
import dev.lanekeeper.core.process.ProcessListener;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.engine.internal.runtime.ApplicationHandler;
import dev.lanekeeper.engine.internal.runtime.HandlerScope;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

/** How long the MDC fields of a handler last. */
class HandlerLogFieldsTest {
  @AutoClose
  private final ProcessingFixture worker =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  private final List<String> lines = new ArrayList<>();

  @AfterEach
  void noFieldIsLeft() {
    assertThat(MDC.getCopyOfContextMap()).isNullOrEmpty();
  }

  @Test
  void afterCommitActionHasTheFieldsOfItsMessage() {
    use(this::book);

    worker.process(sequenced("A", 1));
    worker.process(sequenced("guest", 1));

    assertThat(lines)
        .containsExactly(
            "A begins: null", "A committed: A", "guest begins: null", "guest committed: null");
  }

  @Test
  void messagesOfASharedTransactionKeepTheirFieldsApart() {
    use(this::book);

    worker.applyTogether(List.of(sequenced("A", 1), sequenced("B", 1), sequenced("guest", 1)));

    assertThat(lines)
        .containsExactly(
            "A begins: null",
            "B begins: null",
            "guest begins: null",
            "A committed: A",
            "B committed: B",
            "guest committed: null");
  }

  @Test
  void afterCommitActionOfABatchHandlerHasTheFieldsOfItsCall() {
    use((BatchHandler) (messages, handle) -> book(messages.get(0), handle));

    worker.applyTogether(List.of(sequenced("A", 1), sequenced("B", 1)));

    assertThat(lines).containsExactly("A begins: null", "A committed: A");
  }

  @Test
  void failureLineHasTheFieldsOfItsMessage() {
    use((message, handle) -> {
      book(message, handle);
      throw new RejectedMessageException("no such article");
    });
    worker.observe(
        new ProcessListener() {
          @Override
          public void givenUp(
              DecodedMessage message, Fate fate, Reason reason, int attempts, String error) {
            log(message.message(), "failed");
          }
        });

    worker.process(sequenced("A", 1));
    worker.process(sequenced("guest", 1));

    assertThat(lines)
        .containsExactly(
            "A begins: null", "A failed: A", "guest begins: null", "guest failed: null");
  }

  private Optional<String> book(Message message, Handle handle) {
    log(message, "begins");
    if (!message.messageGroup().equals("guest")) {
      MDC.put("customer", message.messageGroup());
    }
    handle.afterCommit(() -> {
      log(message, "committed");
      MDC.put("customer", "left by an action");
    });
    return Optional.empty();
  }

  private void log(Message message, String text) {
    lines.add(message.messageGroup() + " " + text + ": " + MDC.get("customer"));
  }

  private void use(MessageHandler handler) {
    HandlerScope scope = new HandlerScope(getClass().getClassLoader(), UnaryOperator.identity());
    worker.useEffectHandler(
        ApplicationHandler.of(handler, scope, List.of(new MessageLogContext())),
        OnUnknownEffect.AUTO);
  }
}
