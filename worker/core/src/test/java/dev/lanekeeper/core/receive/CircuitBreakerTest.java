package dev.lanekeeper.core.receive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.testing.ProcessingFixture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CircuitBreakerTest {
  private static final Duration THRESHOLD = Duration.ofSeconds(10);

  private final List<String> events = new ArrayList<>();
  private long now = Long.MAX_VALUE - Duration.ofSeconds(5).toNanos(); // Tests overflow.
  private final CircuitBreaker breaker =
      new CircuitBreaker(
          CircuitBreaker.Side.SETTLING,
          new Gate(),
          THRESHOLD,
          () -> now,
          new CircuitBreaker.Listener() {
            @Override
            public void began(CircuitBreaker.Side side, Duration failing, Throwable cause) {
              events.add("began after " + failing + ": " + cause.getMessage());
            }

            @Override
            public void ended(CircuitBreaker.Side side, Duration length) {
              events.add("ended after " + length);
            }
          });

  @Test
  void transientFailuresDoNotOpenTheBreaker() {
    fail();
    breaker.succeeded();
    advanceSeconds(20);
    fail();
    advanceSeconds(9);
    fail();
    breaker.succeeded();
    assertThat(breaker.isOpen()).isFalse();
    assertThat(events).isEmpty();
  }

  @Test
  void outageAndRecoveryAreEachReportedOnce() {
    for (int second = 0; second <= 30; second += 5) {
      fail();
      assertThat(breaker.isOpen()).isEqualTo(second >= 10);
      advanceSeconds(5);
    }
    breaker.succeeded();
    breaker.succeeded();
    assertThat(breaker.isOpen()).isFalse();
    assertThat(events).containsExactly("began after PT10S: away", "ended after PT35S");
  }

  @Test
  void twoFailuresFarApartDoNotOpenTheBreaker() {
    fail();
    advanceSeconds(3600);
    fail();
    assertThat(breaker.isOpen()).isFalse();
    assertThat(events).isEmpty();
  }

  /** An example is a maintenance task on a worker that receives no messages. */
  @Test
  void taskThatFailsUntilTheThresholdOpensTheBreaker() {
    CircuitBreaker.TaskReporter taskReporter = breaker.taskReporter();
    for (int second = 0; second <= 10; second += 5) {
      assertThat(breaker.isOpen()).isFalse();
      taskReporter.failed(new IllegalStateException("away"));
      advanceSeconds(5);
    }
    assertThat(breaker.isOpen()).isTrue();
    breaker.succeeded();
    assertThat(events).containsExactly("began after PT10S: away", "ended after PT15S");

    taskReporter.failed(new IllegalStateException("away"));
    assertThat(breaker.isOpen()).as("open after a single failure following recovery").isFalse();
  }

  @Test
  void intermittentTaskFailuresDoNotOpenTheBreaker() {
    CircuitBreaker.TaskReporter taskReporter = breaker.taskReporter();
    for (int i = 0; i < 5; i++) {
      taskReporter.failed(new IllegalStateException("away"));
      advanceSeconds(20);
      taskReporter.succeeded();
      advanceSeconds(20);
    }
    assertThat(breaker.isOpen()).isFalse();
    assertThat(events).isEmpty();
  }

  /** The database is healthy, but a dependency of the handler is not. */
  @Test
  void taskSuccessDoesNotHideOtherFailures() {
    CircuitBreaker.TaskReporter taskReporter = breaker.taskReporter();
    fail();
    advanceSeconds(5);
    taskReporter.succeeded();
    advanceSeconds(5);
    fail();
    taskReporter.succeeded();
    assertThat(breaker.isOpen()).isTrue();
  }

  @Test
  void oneGroupWhoseServiceIsDownIsNoOutage() {
    failService("B");
    for (int second = 0; second < 120; second += 5) {
      failService("A");
      advanceSeconds(5);
    }

    assertThat(events).isEmpty();
  }

  @Test
  void serviceThatFailsForSeveralGroupsIsAnOutage() {
    for (int second = 0; second <= 10; second += 5) {
      assertThat(breaker.isOpen()).isFalse();
      failService("A");
      failService("B");
      advanceSeconds(5);
    }

    assertThat(events).containsExactly("began after PT10S: down");
  }

  private void failService(String group) {
    breaker.serviceFailed(ProcessingFixture.key(group), new IllegalStateException("down"));
  }

  private void fail() {
    breaker.failed(new IllegalStateException("away"));
  }

  private void advanceSeconds(int seconds) {
    now += Duration.ofSeconds(seconds).toNanos();
  }
}
