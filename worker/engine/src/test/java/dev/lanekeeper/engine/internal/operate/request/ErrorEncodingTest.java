package dev.lanekeeper.engine.internal.operate.request;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.consumer.Condition;
import dev.lanekeeper.core.store.consumer.WorkerHealth;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.consumer.WorkerState;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.testing.TestRequests;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Errors are stored in a PostgreSQL database whose encoding lacks some of their characters. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ErrorEncodingTest {
  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, TestDatabases.newPostgresUrl("WIN1252"));

  @Test
  void groupIsParkedAndEachFailureIsRecorded() {
    park("A", "no account for Łukasz");

    assertThat(errorOfHeld("A")).startsWith("no account for ?ukasz\n");
    assertThat(
            fixture.query(
                "select error from group_history where message_group = 'A' and event = 'failed'"))
        .isNotEmpty()
        .allMatch(error -> error.startsWith("no account for ?ukasz\n"));
  }

  @Test
  void errorThatFitsTheEncodingIsUnchanged() {
    park("B", "René owes 5 €");

    assertThat(errorOfHeld("B")).startsWith("René owes 5 €\n");
  }

  @Test
  void failedRedriveRecordsItsError() throws InterruptedException {
    park("C", "no account");
    handlerThrows("no bank in Łask");
    List<RequestItem> items =
        new BlockedGroups(fixture.database().reading())
            .parked(CONSUMER_GROUP, "test", Optional.empty(), Optional.empty()).stream()
                .map(RequestItem::of)
                .filter(item -> item.group().name().equals("C"))
                .toList();
    Request request =
        new Request(
            "1",
            Request.Kind.REDRIVE,
            new Operator("ada", "fixed"),
            new Request.Limits(Optional.empty(), Optional.empty()));

    try (RequestClient client = TestRequests.localClient(fixture)) {
      client.submit(request, items).await(_ -> {});
    }

    assertThat(errorOfHeld("C")).startsWith("no bank in ?ask\n");
    assertThat(fixture.query("select detail from request_item")).containsExactly("no bank in ?ask");
  }

  @Test
  void heartbeatKeepsAllCharactersOfAnError() {
    Condition outage =
        new Condition(Condition.Kind.PROCESSING_OUTAGE, "outage", "Łask \\é is down 😀");
    WorkerHealth health = new WorkerHealth(List.of(outage), OptionalLong.empty());
    WorkerRows rows = new WorkerRows();
    try (Handle handle = fixture.database().jdbi().open()) {
      var worker = new WorkerRow.Identity(CONSUMER_GROUP, "test", "h", 1, "1", "simple", List.of());
      rows.insert(handle, "1", worker, WorkerState.RECEIVING);

      rows.heartbeat(handle, CONSUMER_GROUP, "1", WorkerState.RECEIVING, 0, health, true);

      assertThat(rows.list(handle, CONSUMER_GROUP).get(0).health()).contains(health);
    }
  }

  private void park(String group, String error) {
    handlerThrows(error);
    assertThat(fixture.processWithRetries(sequenced(group, 1))).isInstanceOf(Outcome.Parked.class);
  }

  private void handlerThrows(String error) {
    fixture.handlerDoes((_, _) -> {
      throw new IllegalStateException(error);
    });
  }

  private String errorOfHeld(String group) {
    return fixture
        .query("select last_error from held_message where message_group = '" + group + "'")
        .get(0);
  }
}
