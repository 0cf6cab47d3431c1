package dev.lanekeeper.benchmark.consumer;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Handle;

/**
 * The handler of the benchmark that measures whether slow or failing groups delay others. Waits or
 * fails as a {@link PlainEvent} specifies, inserts a row into the table {@code applied}, and logs
 * the commits of events that neither wait nor fail. Thread-safe.
 */
final class PlainEventHandler implements MessageHandler {
  private static final Duration SLOW_DELAY = Duration.ofSeconds(2);
  private static final Duration HOT_DELAY = Duration.ofMillis(100);

  /**
   * How long a temporarily failing event keeps failing after its first attempt. It is just under a
   * second, so that a retry after one second succeeds.
   */
  private static final Duration FAILURE_PERIOD = Duration.ofMillis(900);

  private final Map<Integer, Long> firstAttemptNanos = new ConcurrentHashMap<>();
  private final CommitLog commits;
  private final Path delaySwitch;

  PlainEventHandler(CommitLog commits, Path delaySwitch) {
    this.commits = commits;
    this.delaySwitch = delaySwitch;
  }

  @Override
  public Optional<String> handle(Message message, Handle handle) throws InterruptedException {
    PlainEvent event = PlainEvent.parse(message.body());
    switch (event.behavior()) {
      case HEALTHY -> handle.afterCommit(() -> commits.add(message.properties()));
      case FLAKY -> failAtFirst(event);
      case SLOW -> delay(SLOW_DELAY);
      case HOT -> delay(HOT_DELAY);
      case POISON -> throw new IllegalStateException("this event always fails");
    }
    handle.execute(
        "insert into applied (event_number, healthy) values (?, ?)",
        event.number(),
        event.behavior() == Disturbance.HEALTHY);
    return Optional.empty();
  }

  private void failAtFirst(PlainEvent event) {
    long now = System.nanoTime();
    if (now - firstAttemptNanos.computeIfAbsent(event.number(), _ -> now)
        < FAILURE_PERIOD.toNanos()) {
      throw new IllegalStateException("this event fails for a second");
    }
  }

  private void delay(Duration delay) throws InterruptedException {
    if (Files.exists(delaySwitch)) {
      TimeUnit.MILLISECONDS.sleep(delay.toMillis());
    }
  }
}
