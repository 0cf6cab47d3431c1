package dev.lanekeeper.core.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.admin.Backlog.Reading;
import dev.lanekeeper.core.telemetry.BrokerEvents;
import dev.lanekeeper.testing.RecordedWarnings;
import dev.lanekeeper.testing.TestEvents;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The gauges and the log of a worker that can read its backlog only in part, or not at all. */
class BacklogWatchTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final QueueState EMPTY =
      new QueueState("a", 0, 4, 4, Optional.empty(), Optional.of(Duration.ZERO));
  private static final QueueState WITHOUT_TIME = new QueueState("a", 1, 5, 3, Optional.empty());
  private static final QueueState OLD =
      new QueueState(
          "b", 0, 7, 4, Optional.of(Instant.parse("2024-05-02T14:30:00Z")), Optional.of(HOUR));

  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final BacklogWatch watch;
  private Optional<Reading> answer = Optional.empty();
  private boolean refusesRetryTopic;
  private boolean hasHiddenQueues;
  private boolean isOutage;
  private long now;

  BacklogWatchTest() {
    BrokerEvents events = TestEvents.broker(registry, () -> now);
    var queues = new BlockedQueues(Duration.ZERO, () -> now, events);
    watch = new BacklogWatch(new Answers(), queues, () -> isOutage, (_, _) -> {});
    events.registerBacklogGauges(
        () -> hasHiddenQueues ? watch.figures().withHiddenQueues() : watch.figures(), "group");
  }

  @Test
  void figuresAreUnknownBeforeTheFirstReading() {
    assertThat(gauges()).allMatch(value -> value.isNaN());
    assertThat(watch.isFailing()).isFalse();
  }

  @Test
  void figuresAreUnknownWhileTheNameServerIsLost() {
    read(EMPTY);
    assertThat(gauges()).containsOnly(0.0);

    loseNameServer();
    assertThat(gauges()).allMatch(value -> value.isNaN());
    assertThat(watch.isFailing()).isTrue();

    read(EMPTY);
    assertThat(gauges()).containsOnly(0.0);
    assertThat(watch.isFailing()).isFalse();
  }

  @Test
  void eachLossOfTheNameServerIsLoggedOnceAlsoDuringAPause() {
    try (var warnings = new RecordedWarnings(BacklogWatch.class)) {
      isOutage = true;
      loseNameServer();
      loseNameServer();
      assertThat(warnings.lines()).singleElement().asString().contains("connection refused");

      read(EMPTY);
      loseNameServer();

      assertThat(warnings.lines()).hasSize(2);
    }
  }

  @Test
  void unreadableTimeMakesOnlyTheAgeUnknown() {
    readWithRefusedTime(EMPTY, WITHOUT_TIME);

    assertThat(gauge("backlog.oldest")).isNaN();
    assertThat(gauge("backlog")).isEqualTo(2);
    assertThat(gauge("queues.blocked")).isZero();
  }

  @Test
  void unreadableTimeDoesNotHideTheAgeOfOtherQueues() {
    readWithRefusedTime(WITHOUT_TIME, OLD);

    assertThat(gauge("backlog.oldest")).isGreaterThanOrEqualTo(3600);
    assertThat(watch.figures().longestWait()).isEqualTo(HOUR);
  }

  @Test
  void unreadableTimeIsLoggedOnceAlthoughTheQueuesAreEmptyInBetween() {
    try (var warnings = new RecordedWarnings(BacklogWatch.class)) {
      readWithRefusedTime(WITHOUT_TIME);
      read(EMPTY);
      readWithRefusedTime(WITHOUT_TIME);

      assertThat(warnings.lines()).singleElement().asString().contains("access denied");
    }
  }

  @Test
  void failedBrokerDoesNotHideTheProblemsOfAnother() {
    try (var warnings = new RecordedWarnings(BacklogWatch.class)) {
      readWithFailedBroker(OLD);
      now += HOUR.toNanos();
      readWithFailedBroker(OLD);

      assertThat(gauge("backlog")).isNaN();
      assertThat(gauge("backlog.oldest")).isGreaterThanOrEqualTo(3600);
      assertThat(gauge("queues.blocked")).isOne();
      assertThat(warnings.lines()).singleElement().asString().contains("timed out");
    }
  }

  @Test
  void queueStaysBlockedAcrossAFailureOfItsBroker() {
    read(OLD);
    now += HOUR.toNanos();
    readWithFailedBroker(EMPTY);
    assertThat(gauge("queues.blocked")).isNaN();

    read(OLD);

    assertThat(gauge("queues.blocked")).isOne();
  }

  @Test
  void refusedRetryTopicMakesOnlyItsOwnCountUnknown() {
    try (var warnings = new RecordedWarnings(BacklogWatch.class)) {
      refusesRetryTopic = true;
      read(EMPTY);
      read(EMPTY);

      assertThat(gauge("backlog")).isZero();
      assertThat(gauge("backlog.retry")).isNaN();
      assertThat(gauge("backlog.oldest")).isZero();
      assertThat(warnings.lines()).singleElement().asString().contains("no permission");
    }
  }

  @Test
  void zeroIsUnknownWhileQueuesAreHidden() {
    read(EMPTY);

    hasHiddenQueues = true;

    assertThat(gauges()).allMatch(value -> value.isNaN());
  }

  @Test
  void oldestMessageOfAllQueuesCounts() {
    var recent = Optional.of(Instant.now());
    read(new QueueState("a", 2, 1, 0, recent, Optional.of(Duration.ZERO)), OLD, EMPTY);

    assertThat(watch.figures().oldest()).isEqualTo(OLD.oldest());
    assertThat(gauge("backlog")).isEqualTo(4);
  }

  private void read(QueueState... queues) {
    run(Optional.of(new Reading(List.of(queues))));
  }

  private void readWithRefusedTime(QueueState... queues) {
    run(Optional.of(new Reading(List.of(queues), Optional.empty(), Optional.of("access denied"))));
  }

  private void readWithFailedBroker(QueueState... queues) {
    run(Optional.of(new Reading(List.of(queues), Optional.of("timed out"), Optional.empty())));
  }

  private void loseNameServer() {
    run(Optional.empty());
  }

  private void run(Optional<Reading> next) {
    answer = next;
    watch.run();
  }

  private List<Double> gauges() {
    return Stream.of("backlog", "backlog.retry", "backlog.oldest", "queues.blocked")
        .map(this::gauge)
        .toList();
  }

  private double gauge(String name) {
    return registry.get("lanekeeper." + name).gauge().value();
  }

  private final class Answers implements Backlog {
    @Override
    public Reading read() throws IOException {
      return answer.orElseThrow(() -> new IOException("connection refused"));
    }

    @Override
    public long countRetries() throws IOException {
      if (refusesRetryTopic) {
        throw new IOException("no permission");
      }
      return 0;
    }
  }
}
