package dev.lanekeeper.engine.internal.store;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.engine.internal.process.OnExhausted;
import dev.lanekeeper.engine.internal.store.PendingWork.Kind;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

class PendingWorkTest {

  @ParameterizedTest
  @EachDatabase
  void eachKindOfWorkIsFound(DatabaseProduct product) {
    try (ProcessingFixture fixture =
        new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE)) {
      fixture.process(sequenced("A", 2));
      assertThat(poll(fixture)).isEmpty();

      Map<Kind, String> changes =
          new EnumMap<>(
              Map.of(
                  Kind.PAUSE,
                      "insert into consumer_pause (consumer_group, author, reason, paused_at) values ('tests', 'a', 'r', current_timestamp)",
                  Kind.DEFERRED,
                      "insert into deferred_claim values ('tests', 't', 'g', 'w', current_timestamp)",
                  Kind.NEXT_HELD, "update message_group set last_sequence = 1",
                  Kind.MISSING_BROKER,
                      "insert into known_broker (consumer_group, topic, broker, missing_since) values ('tests', 't', 'b', current_timestamp)"));
      List<Kind> expected = new ArrayList<>();
      changes.forEach(
          (kind, sql) -> {
            fixture.database().jdbi().useHandle(handle -> handle.execute(sql));
            expected.add(kind);
            assertThat(poll(fixture)).isEqualTo(expected);
          });
    }
  }

  @Test
  void everyTaskMayHaveWorkIfTheStatementFails() {
    try (ProcessingFixture fixture =
        new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE)) {
      fixture.database().jdbi().useHandle(handle -> handle.execute("drop table known_broker"));

      assertThat(poll(fixture)).containsExactly(Kind.values());
    }
  }

  private static List<Kind> poll(ProcessingFixture fixture) {
    PendingWork work = new PendingWork(fixture.database().reading(), CONSUMER_GROUP);
    work.poll();
    return Stream.of(Kind.values()).filter(work::has).toList();
  }
}
