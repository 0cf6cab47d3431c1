package dev.lanekeeper.common.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReceiveLingerTest {
  private record Timer(long dueAt, Runnable task) {}

  private final List<Timer> timers = new ArrayList<>();
  private long now;
  private boolean isSaturated;
  private ReceiveLinger linger = lingerOf(ReceiveLinger.Intervals.DEFAULT);

  private ReceiveLinger lingerOf(ReceiveLinger.Intervals intervals) {
    return new ReceiveLinger(
        intervals,
        () -> now,
        (delay, task) -> timers.add(new Timer(now + delay.toNanos(), task)),
        () -> isSaturated);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # saturated, time to settle a response, interval
          false,  5, 20
          true,   5, 20
          false, 30, 20
          true,  30, 50
          """)
  void callsAfterSmallResponsesStartOneIntervalApart(
      boolean saturated, int settleMillis, int intervalMillis) {
    settleResponses(32, settleMillis);
    isSaturated = saturated;
    List<CompletableFuture<Boolean>> calls = waitingCalls(3);

    for (int started = 0; started < calls.size(); started++) {
      pass(intervalMillis - 1);
      assertThat(calls).filteredOn(CompletableFuture::isDone).hasSize(started);
      pass(1);
      assertThat(calls).filteredOn(CompletableFuture::isDone).hasSize(started + 1);
    }
  }

  @ParameterizedTest
  @CsvSource({"false, 5", "true, 5", "true, 20", "true, 80"})
  void limitHoldsUnderEveryLoad(boolean saturated, int limitMillis) {
    linger = lingerOf(ReceiveLinger.Intervals.atMost(Duration.ofMillis(limitMillis)));
    settleResponses(32, 90);
    isSaturated = saturated;
    CompletableFuture<Boolean> call = waitingCalls(1).get(0);

    pass(limitMillis - 1);
    assertThat(call).isNotDone();
    pass(1);
    assertThat(call).isDone();
  }

  @Test
  void longerWaitEndsWhenTheConsumerHasCaughtUp() {
    settleResponses(32, 30);
    settleResponses(16, 5);
    isSaturated = true;
    CompletableFuture<Boolean> call = waitingCalls(1).get(0);

    pass(20);

    assertThat(call).isDone();
  }

  @ParameterizedTest
  @CsvSource({"false, 5, true", "true, 5, false", "false, 30, false"})
  void queuesThatHaveMissedACallGetAnExtraOneIfThatIsCheap(
      boolean saturated, int usualSettleMillis, boolean isStarted) {
    settleResponses(32, usualSettleMillis);
    isSaturated = saturated;
    CompletableFuture<Boolean> missed = waitingCalls(1).get(0);
    linger.received(1, false);
    pass(21);
    assertThat(missed).isDone();
    linger.received(1, false);
    pass(1);

    assertThat(linger.nextStart().isDone()).isEqualTo(isStarted);
    assertThat(linger.nextStart()).as("an extra call causes no further one").isNotDone();
  }

  @Test
  void noCallWaitsWithALimitOfZero() {
    linger = lingerOf(ReceiveLinger.Intervals.atMost(Duration.ZERO));
    isSaturated = true;

    for (int i = 0; i < 100; i++) {
      assertThat(callAfter(1, false)).isDone();
    }
  }

  @Test
  void noCallWaitsBelowFiftyMessagesASecond() {
    for (int pair = 0; pair < 100; pair++) {
      assertThat(callAfter(1, false)).isDone();
      assertThat(callAfter(1, false)).isDone();
      pass(42);
    }
  }

  /** With {@code --receive-batch 1}, every response is large or empty. */
  @Test
  void noCallWaitsAfterALargeOrEmptyResponse() {
    for (int i = 0; i < 100; i++) {
      assertThat(callAfter(1, true)).isDone();
      assertThat(callAfter(0, false)).isDone();
    }
  }

  @Test
  void eachLargeResponseOpensOneMoreCall() {
    List<CompletableFuture<Boolean>> calls = waitingCalls(3);

    assertThat(callAfter(32, true)).isDone();

    assertThat(calls).filteredOn(CompletableFuture::isDone).hasSize(1);
  }

  @Test
  void allCallsStartWhenTheTrafficEnds() {
    List<CompletableFuture<Boolean>> calls = waitingCalls(200);

    pass(1020);

    assertThat(calls).allMatch(CompletableFuture::isDone);
  }

  private void settleResponses(int count, int millis) {
    for (int i = 0; i < count; i++) {
      linger.received(50, false);
      pass(millis);
      CompletableFuture<Boolean> call = linger.nextStart();
      pass(100);
      assertThat(call).isDone();
    }
  }

  private List<CompletableFuture<Boolean>> waitingCalls(int count) {
    assertThat(callAfter(50, true)).isDone();
    return Stream.generate(() -> callAfter(1, false)).limit(count).toList();
  }

  private CompletableFuture<Boolean> callAfter(int messages, boolean isLarge) {
    linger.received(messages, isLarge);
    return linger.nextStart();
  }

  private void pass(int millis) {
    for (int i = 0; i < millis; i++) {
      now += Duration.ofMillis(1).toNanos();
      List<Timer> due = timers.stream().filter(timer -> timer.dueAt() <= now).toList();
      timers.removeAll(due);
      due.forEach(timer -> timer.task().run());
    }
  }
}
