package dev.lanekeeper.worker.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.engine.internal.store.SequencePolicy;
import dev.lanekeeper.worker.handler.ledger.LedgerHandler;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SharedTransactionsTest {
  private static final MessageHandler DEFAULT_HANDLER = (message, handle) -> Optional.empty();

  @Test
  void handlerDecidesWhetherMessagesShareTransactions() {
    assertThat(messagesPerTransaction(new LedgerHandler())).isEqualTo(32);
    assertThat(messagesPerTransaction((BatchHandler) (messages, handle) -> {})).isEqualTo(256);
    assertThat(messagesPerTransaction(DEFAULT_HANDLER)).isEqualTo(1);
  }

  @Test
  void optionOverridesTheHandlersPreference() {
    assertThat(messagesPerTransaction(DEFAULT_HANDLER, "--messages-per-transaction=3"))
        .isEqualTo(3);
    assertThat(messagesPerTransaction(new LedgerHandler(), "--messages-per-transaction=1"))
        .isEqualTo(1);
  }

  private static int messagesPerTransaction(MessageHandler handler, String... options) {
    return BoundsTest.parse(new ProcessOptions(), options)
        .processing("group", handler, SequencePolicy.DEFAULT)
        .messagesPerTransaction();
  }
}
