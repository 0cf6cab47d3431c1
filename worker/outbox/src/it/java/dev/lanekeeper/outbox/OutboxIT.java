package dev.lanekeeper.outbox;

import static dev.lanekeeper.outbox.TestOutbox.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.RecordingSender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the lifecycle of outbox rows, on every database. */
@ParameterizedClass
@EnumSource(DatabaseProduct.class)
@Timeout(120)
class OutboxIT {
  @AutoClose private final RelayFixture fixture;
  private final TestOutbox outbox;
  private final RecordingSender sender;

  OutboxIT(DatabaseProduct product) {
    fixture = new RelayFixture(product);
    outbox = fixture.outbox();
    sender = fixture.sender();
  }

  @Test
  void rowsThatAreNotReadyAreNotRead() {
    fixture.write("A", 120);
    fixture.write("B", 2);
    outbox.jdbi().useHandle(handle -> TestOutbox.writeNumbered(handle, "C", 2));
    outbox.write("D", "{}");

    assertThat(fixture.unsent()).extracting(OutboxRow::messageGroup).containsOnly("A");
    assertThat(fixture.unsent("A"))
        .extracting(OutboxRow::messageGroup)
        .containsExactly("B", "B", "D");
    fixture.mark(fixture.unsent("A"));
    assertThat(fixture.unsent("A")).isEmpty();
    assertThat(fixture.unsent())
        .hasSize(100)
        .last()
        .extracting(OutboxRow::sequence)
        .isEqualTo(100L);
    outbox.jdbi().useHandle(handle -> TestOutbox.writeNumbered(handle, "C", 1));
    assertThat(fixture.unsent("A", "B")).extracting(OutboxRow::sequence).containsExactly(2L, 1L);
  }

  @Test
  void groupsThatWaitForAMissingNumberAreCounted() throws Exception {
    fixture.write("B", 1);
    outbox.jdbi().useHandle(handle -> TestOutbox.writeNumbered(handle, "A", 3));
    outbox.jdbi().useHandle(handle -> TestOutbox.writeNumbered(handle, "B", 3));
    outbox.jdbi().useHandle(handle -> TestOutbox.writeNumbered(handle, "B", 4));
    Relay relay = fixture.relay("r", 10);
    relay.run();

    assertThat(relay.counts()).isEqualTo(new RelayCounts(1, 1, 0, 2, 1));
    outbox.jdbi().useHandle(handle -> TestOutbox.writeNumbered(handle, "B", 2));
    Relay next = fixture.relay("r", 10);
    next.run();
    assertThat(next.counts()).isEqualTo(new RelayCounts(3, 1, 0, 1, 1));
  }

  @Test
  void limitsAreCheckedInTheApplicationsTransaction() {
    assertThatThrownBy(() -> outbox.write("\u00e9".repeat(32), "{}")).isNotNull();
    assertThatThrownBy(() -> outbox.write("A", "")).isNotNull();
    assertThat(outbox.query("select number from outbox")).isEmpty();
    assertThat(outbox.query("select message_group from outbox_group")).isEmpty();
  }

  @Test
  void rowsSentLongAgoAreRemovedAndTheirGroupContinues() throws Exception {
    fixture.write("A", OutboxPurge.CHUNK_SIZE + 3);
    fixture.relay("r", 100).run();
    outbox.execute(
        "update outbox set sent_at = timestamp '2020-01-01 00:00:00'" + " where sequence <= 502");
    outbox.write("A", "{}");
    OutboxPurge old = new OutboxPurge(TOPIC, Duration.ofDays(7));

    assertThat(outbox.jdbi().<Integer, RuntimeException>withHandle(old::purge)).isEqualTo(500);
    assertThat(outbox.jdbi().<Integer, RuntimeException>withHandle(old::purge)).isEqualTo(2);
    assertThat(outbox.jdbi().<Integer, RuntimeException>withHandle(old::purge)).isZero();
    assertThat(outbox.query("select sequence from outbox order by sequence"))
        .containsExactly("503", "504");
    sender.forget();
    fixture.relay("r", 100).run();
    assertThat(sender.sequences()).isEqualTo(Map.of("A", List.of(504L)));
  }

  @Test
  void oldRowsAreRemovedByTheActiveRelay() throws Exception {
    fixture.write("A", 2);
    fixture.relay("r", 10).run();
    outbox.execute("update outbox set sent_at = timestamp '2020-01-01 00:00:00'");

    fixture.relay("r", 10).run();

    assertThat(outbox.query("select sequence from outbox")).isEmpty();
  }

  @Test
  void busyRelayDeletesOldRows() throws Exception {
    fixture.write("A", 1);
    fixture.relay("r", 1).run();
    outbox.execute("update outbox set sent_at = timestamp '2020-01-01 00:00:00'");
    fixture.write("B", 2);
    List<String> beforeTheLastRow = new ArrayList<>();
    sender.after(
        3, () -> beforeTheLastRow.addAll(outbox.query("select message_group from outbox")));

    fixture.relay("r", 1).run();

    assertThat(beforeTheLastRow).containsExactly("B", "B");
  }

  @Test
  void onlyAGroupThatStayedIdleForItsRetentionStartsAgainAtOne() throws Exception {
    List<String> groups = List.of("idle", "returned", "writing");
    outbox.migrateForGroupRetention();
    fixture.setGroupRetention(Duration.ofDays(30));
    groups.forEach(group -> fixture.write(group, 1));
    sendAndExpireRows();
    fixture.relay("r", 10).run();
    assertThat(outbox.query("select message_group from outbox_group")).hasSize(3);
    fixture.write("returned", 1);
    fixture.mark(fixture.unsent());
    outbox.execute("delete from outbox");
    outbox.execute("update outbox_sent set idle_since = idle_since - interval '31' day");

    outbox
        .elsewhere()
        .useTransaction(application -> {
          TestOutbox.write(application, "writing", "{}");
          fixture.relay("r", 10).run();
        });

    assertThat(outbox.query("select message_group from outbox_sent"))
        .containsExactlyInAnyOrder("returned", "writing");
    sender.forget();
    groups.forEach(group -> fixture.write(group, 1));
    fixture.relay("r", 10).run();
    assertThat(sender.names())
        .containsExactlyInAnyOrder("idle 1", "returned 3", "writing 2", "writing 3");
  }

  private void sendAndExpireRows() throws InterruptedException {
    fixture.mark(fixture.unsent());
    outbox.execute("update outbox set sent_at = timestamp '2020-01-01 00:00:00'");
    fixture.relay("r", 10).run();
  }
}
