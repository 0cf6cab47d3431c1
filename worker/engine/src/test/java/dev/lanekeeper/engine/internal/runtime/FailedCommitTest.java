package dev.lanekeeper.engine.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.PoolTransactions;
import dev.lanekeeper.testing.ProcessingFixture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailedCommitTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void firstLineOfTheErrorNamesTheDeferredConstraint(boolean providesTransactions) {
    try (ProcessingFixture fixture =
        new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE)) {
      PoolTransactions.borrow(fixture, ApplicationPool.Kind.HIKARI, providesTransactions);
      String constraint =
          "alter table effect_log add constraint one_each unique (message_group) initially deferred";
      fixture.database().jdbi().useHandle(handle -> handle.execute(constraint));

      fixture.processWithRetries(Messages.sequenced("A", 1));
      fixture.processWithRetries(Messages.sequenced("A", 2));

      assertThat(ErrorText.brief(fixture.query("select last_error from held_message").get(0)))
          .contains("commit", "one_each");
    }
  }
}
