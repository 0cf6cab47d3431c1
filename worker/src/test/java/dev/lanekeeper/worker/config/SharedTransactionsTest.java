package dev.lanekeeper.worker.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.core.process.BatchLimits;
import dev.lanekeeper.testing.TestParts;
import dev.lanekeeper.worker.handler.ledger.LedgerHandler;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SharedTransactionsTest {
  private static final MessageHandler DEFAULT_HANDLER = (_, _) -> Optional.empty();

  @Test
  void handlerDecidesWhetherMessagesShareTransactions() {
    assertThat(messagesPerTransaction(new LedgerHandler())).isEqualTo(new BatchLimits(32, 256));
    assertThat(messagesPerTransaction((BatchHandler) (_, _) -> {}))
        .isEqualTo(BatchLimits.fixed(256));
    assertThat(messagesPerTransaction(DEFAULT_HANDLER)).isEqualTo(BatchLimits.fixed(1));
  }

  @Test
  void optionOverridesTheHandlersPreference() {
    assertThat(messagesPerTransaction(DEFAULT_HANDLER, "--messages-per-transaction=3"))
        .isEqualTo(BatchLimits.fixed(3));
    assertThat(messagesPerTransaction(new LedgerHandler(), "--messages-per-transaction=1"))
        .isEqualTo(BatchLimits.fixed(1));
  }

  private static BatchLimits messagesPerTransaction(MessageHandler handler, String... options) {
    return BoundsTest.parse(new ProcessOptions(), options)
        .processing("group", handler, TestParts.SEQUENCES_FROM_ONE)
        .messagesPerTransaction();
  }
}
