package dev.lanekeeper.worker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** An operator who may read every table except the outbox. */
class RestrictedOperatorTest {
  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);

  @Test
  void findsAndExplainsGroups() {
    fixture.process(Messages.sequenced("ada", 1));
    fixture
        .database()
        .jdbi()
        .useHandle(admin -> {
          admin.execute("grant select on all tables in schema public to pg_monitor");
          admin.execute("revoke select on outbox from pg_monitor");
        });

    assertThat(run("find ada").out()).contains("applied");
    assertThat(run("groups explain ada").exitCode()).isZero();
    assertThat(run("groups explain bob").err()).contains("was never seen");
  }

  private CommandRun run(String command) {
    String line =
        "%s --topic test --group %s --db %s"
            .formatted(
                command,
                ProcessingFixture.CONSUMER_GROUP,
                fixture.url() + "&options=-c%20role=pg_monitor");
    return CommandRun.run((_, _) -> Optional.empty(), List.of(line.split(" ", -1)));
  }
}
