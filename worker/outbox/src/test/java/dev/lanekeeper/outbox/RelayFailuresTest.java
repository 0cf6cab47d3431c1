package dev.lanekeeper.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.RecordingSender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.rocketmq.client.java.exception.BadRequestException;
import org.apache.rocketmq.client.java.exception.InternalErrorException;
import org.apache.rocketmq.client.java.exception.NotFoundException;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;

/** The relay during outages, takeovers and invalid rows, on every database. */
@ParameterizedClass
@EachDatabase
@Timeout(120)
class RelayFailuresTest {
  @AutoClose private final RelayFixture fixture;
  private final TestOutbox outbox;
  private final RecordingSender sender;

  RelayFailuresTest(DatabaseProduct product) {
    fixture = new RelayFixture(product);
    outbox = fixture.outbox();
    sender = fixture.sender();
  }

  @Test
  void relayThatLosesItsClaimWhileItSendsMarksWhatIsConfirmedAndYields() throws Exception {
    fixture.write("A", 5);
    sender.after(
        2,
        () ->
            outbox.execute(
                "update outbox_relay set holder = 'heir', epoch = 7,"
                    + " held_until = current_timestamp + interval '1' second"));
    List<String> holders = new ArrayList<>();
    sender.beforeEach(() -> holders.addAll(outbox.query("select holder from outbox_relay")));

    Relay relay = fixture.relay("zombie", 3);
    relay.run();

    assertThat(sender.sequences()).isEqualTo(Map.of("A", List.of(1L, 2L, 3L, 4L, 5L)));
    assertThat(holders).containsExactly("zombie", "zombie", "heir", "zombie", "zombie");
    assertThat(relay.counts()).isEqualTo(new RelayCounts(5, 2, 0, 0, 0));
    assertThat(outbox.query("select epoch from outbox_relay")).containsExactly("8");
  }

  @Test
  void relayKeepsItsClaimWhileAnotherInspectsIt() throws Exception {
    fixture.write("A", 4);
    Relay relay = fixture.relay("r", 2);
    CountDownLatch locked = new CountDownLatch(1);
    try (Handle other = outbox.jdbi().open()) {
      sender.after(
          2,
          () -> {
            other.begin();
            other.select("select holder from outbox_relay for update").mapTo(String.class).list();
            locked.countDown();
          });
      Future<?> running = fixture.start(relay);
      assertThat(locked.await(60, TimeUnit.SECONDS)).isTrue();
      assertThatThrownBy(
              () -> running.get(4 * RelayFixture.QUIET.toMillis(), TimeUnit.MILLISECONDS))
          .isInstanceOf(TimeoutException.class);
      other.rollback();
      running.get(60, TimeUnit.SECONDS);
    }

    assertThat(sender.sequences()).isEqualTo(Map.of("A", List.of(1L, 2L, 3L, 4L)));
    assertThat(relay.counts()).isEqualTo(new RelayCounts(4, 1, 0, 0, 0));
  }

  @Test
  void relayThatLosesItsClaimAtEachPageStillSendsAllRows() throws Exception {
    fixture.write("A", 6);
    sender.beforeEach(() ->
        outbox.execute(
            "update outbox_relay set holder = 'other', epoch = epoch + 1,"
                + " held_until = current_timestamp"));
    Relay relay = fixture.relay("r", 2);
    Future<?> running = fixture.start(relay);
    running.get(20, TimeUnit.SECONDS);

    assertThat(sender.sequences()).isEqualTo(Map.of("A", List.of(1L, 2L, 3L, 4L, 5L, 6L)));
    assertThat(outbox.query("select number from outbox where sent_at is null")).isEmpty();
  }

  @Test
  void brokerThatIsDownIsWaitedFor() throws Exception {
    fixture.write("A", 2);
    sender.fails(6);

    fixture.relay("r", 10).run();

    assertThat(sender.sequences().getOrDefault("A", List.of()).stream().distinct())
        .containsExactly(1L, 2L);
    assertThat(outbox.query("select number from outbox where sent_at is null")).isEmpty();
  }

  /**
   * Simulates the proxy's response after the NameServer has dropped the topic's last broker. The
   * backoff exceeds this relay's idle limit.
   */
  @Test
  void topicWhoseBrokerIsDownIsWaitedFor() throws Exception {
    fixture.write("A", 2);
    sender.fails(6, new NotFoundException(40402, "r", "no topic route info"));

    fixture.relay("r", 10).run();

    assertThat(sender.sequences().getOrDefault("A", List.of()).stream().distinct())
        .containsExactly(1L, 2L);
    assertThat(outbox.query("select number from outbox where sent_at is null")).isEmpty();
  }

  @Test
  void unreadableOutboxIsNotTreatedAsEmpty() throws Exception {
    fixture.write("A", 2);
    outbox.execute("alter table outbox rename to away");
    Relay relay = fixture.relay("r", 10);
    Future<?> running = fixture.start(relay);
    assertThatThrownBy(() -> running.get(4 * RelayFixture.QUIET.toMillis(), TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
    outbox.execute("alter table away rename to outbox");
    running.get(60, TimeUnit.SECONDS);

    assertThat(sender.sequences()).isEqualTo(Map.of("A", List.of(1L, 2L)));
  }

  @Test
  void relayDiscardsItsConnectionsAfterADatabaseFailure() {
    fixture.write("A", 1);
    outbox.execute("alter table outbox rename to away");
    fixture.onInvalidate(() -> outbox.execute("alter table away rename to outbox"));

    assertThat(fixture.start(fixture.relay("r", 10))).succeedsWithin(Duration.ofMinutes(1));

    assertThat(sender.names()).containsExactly("A 1");
  }

  @Test
  void rowThatCannotBeSentHoldsBackItsGroupOnly() throws Exception {
    fixture.write("A", 3);
    fixture.write("B", 2);
    outbox.execute("update outbox set tag = 'a|b' where message_group = 'A' and sequence = 2");
    Relay relay = fixture.relay("r", 10);
    relay.run();

    assertThat(sender.sequences()).isEqualTo(Map.of("A", List.of(1L), "B", List.of(1L, 2L)));
    assertThat(relay.counts()).isEqualTo(new RelayCounts(3, 1, 1, 0, 0));
    outbox.execute("update outbox set tag = 'ab' where message_group = 'A' and sequence = 2");
    fixture.relay("r", 10).run();
    assertThat(sender.sequences().get("A")).containsExactly(1L, 2L, 3L);
  }

  @Test
  void rowThatTheBrokerRefusesHoldsBackItsGroupOnly() throws Exception {
    fixture.write("A", 2);
    fixture.write("B", 2);
    sender.fails(1, new BadRequestException(41301, "r", "the body is too large"));

    fixture.relay("r", 10).run();

    assertThat(sender.names()).containsExactly("A 1", "B 1", "B 2");
    assertThat(outbox.query("select message_group from outbox where sent_at is null"))
        .containsExactly("A", "A");
  }

  @Test
  void blockedRowDoesNotPreventTheIdleExit() throws Exception {
    fixture.write("A", 2);
    outbox.execute("update outbox set tag = 'a|b' where message_group = 'A' and sequence = 2");
    Relay relay = fixture.relay("r", 10, new BlockedGroups(() -> System.nanoTime() * 1000));
    Future<?> running = fixture.start(relay);
    running.get(20, TimeUnit.SECONDS);

    assertThat(relay.counts().blockedGroups()).isEqualTo(1);
  }

  @Test
  void relayReadsTheOutboxAgainBeforeTheIdleExit() throws Exception {
    Duration idleTime = Duration.ofHours(1);

    fixture
        .relayUntilIdle(idleTime)
        .run(
            (_, _) -> {
              if (sender.sent().isEmpty()) {
                fixture.write("A", 2);
              }
              fixture.skip(idleTime);
            },
            () -> true);

    assertThat(sender.sequences()).isEqualTo(Map.of("A", List.of(1L, 2L)));
  }

  @Test
  void deletedBlockedRowIsNotCounted() throws Exception {
    fixture.write("A", 1);
    fixture.write("B", 2);
    outbox.execute("update outbox set tag = 'a|b' where message_group = 'A'");
    sender.after(2, () -> outbox.execute("delete from outbox where message_group = 'A'"));
    Relay relay = fixture.relay("r", 1);
    relay.run();

    assertThat(sender.sequences()).isEqualTo(Map.of("B", List.of(1L, 2L)));
    assertThat(relay.counts().blockedGroups()).isZero();
  }

  @Test
  void failedSendsAreReportedUntilTheWaitingRowsAreSent() throws Exception {
    fixture.write("A", 2);
    fixture.write("B", 1);
    outbox.execute("update outbox set tag = 'a|b' where message_group = 'A'");
    fixture.relay("r", 10).run();
    fixture.relay("r", 10).run();

    assertThat(backlog())
        .returns(2L, OutboxBacklog::unsent)
        .returns(2L, OutboxBacklog::failedSends)
        .returns(false, OutboxBacklog::isStuck);
    assertThat(backlog().describe()).contains("2 failed sends", "group 'A' with sequence 1");

    outbox.execute("update outbox set tag = 'ab'");
    fixture.relay("r", 10).run();
    assertThat(OutboxBacklog.read(outbox.jdbi())).isEmpty();

    outbox.execute("update outbox_failure set failed_at = current_timestamp - interval '1' second");
    fixture.write("A", 1);
    assertThat(backlog().failedSends()).isZero();
    sender.fails(1, new BadRequestException(40014, "r", "the type does not match"));
    assertThatThrownBy(fixture.relay("r", 10)::run).isInstanceOf(ProgramException.class);
    assertThat(backlog().describe()).contains("1 failed send,", "does not take FIFO messages");
  }

  @Test
  void relaySendsWithoutTheTableOfFailedSends() throws Exception {
    outbox.execute("drop table outbox_failure");
    fixture.write("A", 1);
    sender.fails(5);

    fixture.relay("r", 10).run();

    assertThat(outbox.query("select number from outbox where sent_at is null")).isEmpty();
  }

  @Test
  void brokerWithoutItsReplicaGetsCopiesOfOneRowUntilItConfirms() throws Exception {
    IntStream.range(0, 10).forEach(group -> fixture.write("g" + group, 3));
    sender.fails(7, new InternalErrorException(50002, "r", "SLAVE_NOT_AVAILABLE"));
    List<String> atRecovery = new ArrayList<>();
    sender.after(8, () -> atRecovery.addAll(outbox.query("select count(sent_at) from outbox")));

    List<Long> sentAt = new ArrayList<>();
    sender.beforeEach(() -> sentAt.add(System.nanoTime()));

    fixture.relay("r", 100).run();

    assertThat(Duration.ofNanos(sentAt.get(7) - sentAt.get(6)))
        .as("the third pause")
        .isGreaterThan(Duration.ofMillis(700));
    assertThat(atRecovery).containsExactly("0");
    assertThat(sender.names().subList(0, 8)).containsOnly("g0 1");
    assertThat(outbox.query("select failed_sends from outbox_failure"))
        .as("a pause after the first page and after each further copy")
        .containsExactly("3");
    assertThat(sender.sent()).hasSize(37);
    assertThat(outbox.query("select number from outbox where sent_at is null")).isEmpty();
  }

  @Test
  void groupWhoseBrokerNeverAnswersDoesNotStopTheOthers() {
    fixture.write("frozen", 1);
    var _ =
        fixture.start(
            fixture.relayThrough(
                "r",
                message ->
                    message.messageGroup().equals("frozen")
                        ? new CompletableFuture<Receipt.Stored>()
                            .orTimeout(100, TimeUnit.MILLISECONDS)
                        : sender.send(message)));
    await().until(() -> !outbox.query("select last_error from outbox_failure").isEmpty());

    fixture.write("healthy", 1);

    await().atMost(Duration.ofSeconds(30)).until(() -> fixture.unsent().size() == 1);
    assertThat(sender.names()).containsExactly("healthy 1");
  }

  @Test
  void timeoutNamesReplicas() throws Exception {
    fixture.write("A", 1);
    sender.fails(6, new TimeoutException());

    fixture.relay("r", 100).run();

    assertThat(outbox.query("select last_error from outbox_failure"))
        .singleElement()
        .asString()
        .contains("does not answer in time", "replicas")
        .doesNotContain("no RocketMQ proxy");
    assertThat(outbox.query("select number from outbox where sent_at is null")).isEmpty();
  }

  private OutboxBacklog backlog() {
    return OutboxBacklog.read(outbox.jdbi()).get(0);
  }
}
