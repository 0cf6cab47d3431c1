package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;

/** Lock timeouts use no attempts, so a message could otherwise wait forever without a log line. */
class LockWaitsTest {

  @Test
  void thirdLockTimeoutOfAMessageIsReported() {
    try (ProcessingFixture fixture =
            new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);
        Handle rival = Jdbi.open(fixture.url())) {
      rival.execute("create table stock as select 1 as amount");
      rival.begin().execute("update stock set amount = 2");
      fixture.handlerDoes((_, handle) -> {
        if (fixture.runs() == 4) {
          rival.rollback();
        }
        handle.execute("select amount from stock for update nowait");
        return Optional.empty();
      });

      fixture.processWithRetries(sequenced("A", 1));

      assertThat(fixture.lockWaits()).singleElement().asString().contains("stock");
      assertThat(fixture.effects("A")).containsExactly("1");
    }
  }
}
