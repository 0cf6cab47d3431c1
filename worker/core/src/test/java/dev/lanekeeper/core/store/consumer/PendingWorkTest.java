package dev.lanekeeper.core.store.consumer;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.consumer.PendingWork.Kind;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.params.ParameterizedTest;

class PendingWorkTest {

  @ParameterizedTest
  @EachDatabase
  void eachKindOfWorkIsFound(DatabaseProduct product) {
    try (ProcessingFixture fixture =
        new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE)) {
      fixture.process(sequenced("A", 2));
      fixture
          .database()
          .jdbi()
          .useHandle(handle -> {
            register(handle, CONSUMER_GROUP);
            register(handle, "idle");
          });
      assertThat(poll(fixture)).containsExactly(Kind.BLOCKED);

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
      List<Kind> expected = new ArrayList<>(List.of(Kind.BLOCKED));
      changes.forEach((kind, sql) -> {
        fixture.database().jdbi().useHandle(handle -> handle.execute(sql));
        expected.add(kind);
        assertThat(poll(fixture)).containsExactlyInAnyOrderElementsOf(expected);
      });
    }
  }

  private static void register(Handle handle, String group) {
    new WorkerRows()
        .insert(
            handle,
            group,
            new WorkerRow.Identity(group, "test", "host", 1, "1", "simple", List.of()),
            WorkerState.RECEIVING);
    new WorkerRows().reportHealth(handle, group, group, WorkerHealth.GOOD);
  }

  private static Set<Kind> poll(ProcessingFixture fixture) {
    List<String> names = List.of(CONSUMER_GROUP, "idle");
    var found =
        fixture.database().polling().withHandle(handle -> PendingWork.find(handle, names, names));
    assertThat(found).containsEntry("idle", Set.of());
    return requireNonNull(found.get(CONSUMER_GROUP));
  }
}
