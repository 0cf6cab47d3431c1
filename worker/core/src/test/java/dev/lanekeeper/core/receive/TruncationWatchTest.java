package dev.lanekeeper.core.receive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.admin.BacklogWatch;
import dev.lanekeeper.core.admin.QueueContent;
import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.testing.RecordedWarnings;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test begins with a queue of 22 messages, which the worker has received. */
class TruncationWatchTest {
  private static final String QUEUE = "broker-a/0";

  /** The creation times of the broker's messages, by offset. */
  private final List<Instant> queue = new ArrayList<>();

  private final List<Long> lostOffsets = new ArrayList<>();
  private final List<Duration> rewinds = new ArrayList<>();
  private final List<Boolean> emptied = new ArrayList<>();
  private boolean acceptsReports = true;
  private long now;
  private int sent;
  private int begin;
  private boolean isReachable = true;
  private boolean isWritable = true;
  private boolean returnsMessages = true;
  private final RecentDeliveries deliveries = new RecentDeliveries(() -> now);
  private final TruncationWatch watch =
      new TruncationWatch(
          deliveries,
          this::read,
          () -> now,
          truncation -> {
            if (!acceptsReports) {
              throw new IOException("connection refused");
            }
            lostOffsets.add(truncation.lost().offset());
            rewinds.add(truncation.period(now));
            emptied.add(truncation.isEmptied());
          });

  @BeforeEach
  void receiveMessages() {
    send(22);
    deliver(9);
    deliver(21);
  }

  @Test
  void anotherMessageAtADeliveredOffsetIsReportedOnce() {
    crashBackTo(10);
    send(12);

    poll(1);
    assertThat(lostOffsets).containsExactly(21L);
    poll(3);
    assertThat(emptied).containsExactly(false);
  }

  @Test
  void emptiedQueueIsReportedAtTheSecondPoll() {
    crashBackTo(0);
    send(30);

    poll(1);
    assertThat(emptied).isEmpty();
    poll(1);
    assertThat(emptied).containsExactly(true);
  }

  @Test
  void reportThatFailsIsRepeated() {
    crashBackTo(10);
    send(12);
    acceptsReports = false;
    poll(1);
    acceptsReports = true;

    poll(1);

    assertThat(lostOffsets).containsExactly(21L);
  }

  @Test
  void lossIsFoundAfterTheWorkerHasContinuedBeyondIt() {
    crashBackTo(10);
    send(40);
    deliver(30);
    deliver(49);

    poll(1);

    assertThat(lostOffsets).containsExactly(21L);
  }

  @Test
  void lossIsFoundIfTheOffsetWentBackAtOnce() {
    queue.subList(10, 22).clear();
    send(40);
    deliver(15);
    deliver(49);

    poll(1);

    assertThat(lostOffsets).containsExactly(21L);
  }

  @Test
  void queueThatStaysShorterIsReportedAtTheSecondPoll() {
    crashBackTo(10);
    send(5);
    deliver(14);

    poll(1);
    assertThat(lostOffsets).isEmpty();
    poll(3);
    assertThat(lostOffsets).containsExactly(21L);
  }

  @Test
  void severalLostMessagesAreOneLossAndTheNextCrashIsAnother() {
    pass(Duration.ofSeconds(5));
    send(10);
    deliver(31);
    crashBackTo(10);
    send(15);
    deliver(24);
    poll(3);
    assertThat(lostOffsets).containsExactly(21L);

    crashBackTo(20);
    poll(2);

    assertThat(lostOffsets).containsExactly(21L, 24L);
  }

  @Test
  void rewindBeginsAMinuteBeforeTheBrokerLastHadTheMessage() {
    pass(Duration.ofDays(30));
    poll(1);
    isReachable = false;
    poll(39);
    queue.subList(10, 22).clear();
    send(12);
    isReachable = true;

    poll(1);

    assertThat(rewinds).containsExactly(Duration.ofMinutes(11));
  }

  @Test
  void evidenceOutlastsManyDeliveriesWhileNothingCanBeCompared() {
    crashBackTo(10);
    send(200);
    isReachable = false;
    for (int offset = 22; offset < 200; offset++) {
      deliver(offset);
      poll(1);
    }
    assertThat(deliveries.marks().get(QUEUE)).hasSize(RecentDeliveries.MAX_PER_QUEUE);
    isReachable = true;

    poll(2);

    assertThat(lostOffsets).containsExactly(21L);
    assertThat(deliveries.marks().get(QUEUE)).hasSize(1);
  }

  @Test
  void unreachableBrokerAndItsCleanRestartAreNoLoss() {
    isReachable = false;
    poll(3);
    isReachable = true;

    assertNoLoss();
  }

  @Test
  void rewindsRedeliveriesAndOffsetsThatOthersTakeAreNoLoss() {
    send(100);
    for (int offset : new int[] {21, 3, 90, 90, 0, 121}) {
      deliver(offset);
      assertNoLoss();
    }
  }

  @Test
  void expiredMessagesAreNoLossEvenIfTheirEmptyQueueIsRemoved() {
    begin = 22;
    assertNoLoss();

    begin = 0;
    queue.clear();

    assertNoLoss();
  }

  @Test
  void messageThatTheBrokerDoesNotReturnIsNoLoss() {
    returnsMessages = false;

    assertNoLoss();
  }

  @Test
  void eachTimeWithoutAComparisonIsLoggedOnce() {
    try (var warnings = new RecordedWarnings(TruncationWatch.class)) {
      returnsMessages = false;
      poll(3);
      returnsMessages = true;
      poll(1);
      isReachable = false;
      poll(3);

      assertThat(warnings.lines())
          .satisfiesExactly(
              first -> assertThat(first).contains(QUEUE, "access denied"),
              second -> assertThat(second).contains("connection refused"));
    }
  }

  @Test
  void masterThatIsStillIndexingHasLostNothing() {
    List<Instant> all = List.copyOf(queue);
    for (int restart = 0; restart < 2; restart++) {
      crashBackTo(10);
      poll(1);
      queue.addAll(all.subList(10, 22));

      assertNoLoss();
    }
  }

  @Test
  void replicaThatIsBehindHasLostNothingUntilItAcceptsMessages() {
    isWritable = false;
    crashBackTo(10);
    assertNoLoss();

    isWritable = true;
    poll(2);

    assertThat(lostOffsets).containsExactly(21L);
  }

  private void assertNoLoss() {
    poll(3);
    assertThat(lostOffsets).isEmpty();
  }

  private void send(int count) {
    for (int i = 0; i < count; i++) {
      queue.add(Instant.ofEpochMilli(++sent));
    }
  }

  private void deliver(int offset) {
    deliveries.delivered(new QueueOffset(QUEUE, offset), queue.get(offset));
  }

  private void crashBackTo(int length) {
    queue.subList(length, queue.size()).clear();
    pass(RecentDeliveries.MIN_INTERRUPTION);
  }

  private void pass(Duration time) {
    now += time.toNanos();
  }

  private void poll(int times) {
    for (int i = 0; i < times; i++) {
      pass(BacklogWatch.POLL_INTERVAL);
      watch.run();
    }
  }

  private List<QueueContent> read(Map<String, List<Long>> offsets) throws IOException {
    if (!isReachable) {
      throw new IOException("connection refused");
    }
    Map<Long, Instant> bornAt = new HashMap<>();
    for (long offset : offsets.getOrDefault(QUEUE, List.of())) {
      if (returnsMessages && offset >= begin && offset < queue.size()) {
        bornAt.put(offset, queue.get((int) offset));
      }
    }
    Optional<String> failure = returnsMessages ? Optional.empty() : Optional.of("access denied");
    return List.of(new QueueContent(QUEUE, isWritable, begin, queue.size(), bornAt, failure));
  }
}
