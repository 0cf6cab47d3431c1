package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.core.consumer.WorkerRuntime;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.engine.ConsumerHealth;
import dev.lanekeeper.engine.ConsumerHealth.State;
import dev.lanekeeper.engine.LanekeeperException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats the start of a consumer whose broker was unavailable, until it succeeds or is cancelled.
 * A wrong set-up that only the running broker reveals is reported as an outage, and tried again
 * too. Thread-safe.
 */
final class BackgroundStart {
  private static final Logger log = LoggerFactory.getLogger(BackgroundStart.class);
  private static final Duration MIN_DELAY = Duration.ofSeconds(1);
  private static final Duration MAX_DELAY = Duration.ofSeconds(10);

  private final EngineConsumer consumer;
  private final StopSignal stop = new StopSignal();
  private final Thread thread;
  private volatile Optional<ConsumerHealth> health = Optional.empty();

  BackgroundStart(EngineConsumer consumer, LanekeeperException outage) {
    this.consumer = consumer;
    this.thread =
        Thread.ofPlatform()
            .daemon()
            .name("lanekeeper-" + consumer.label() + "-connect")
            .unstarted(this::run);
    report(State.STARTING, String.valueOf(outage.getMessage()));
  }

  void begin() {
    thread.start();
  }

  /** Returns the consumer's health, or empty once it has started or this retry was cancelled. */
  Optional<ConsumerHealth> health() {
    return health;
  }

  /** Interrupts the current attempt, and waits for its end. The consumer may have just started. */
  void cancel() {
    stop.stop();
    thread.interrupt();
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException interruption) {
        interrupted = true;
      }
    }
    health = Optional.empty();
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    long delay = MIN_DELAY.toMillis();
    try {
      while (health.filter(it -> it.state() != State.FAILED).isPresent()
          && !stop.await(delay, TimeUnit.MILLISECONDS)) {
        if (consumer.isProxyListening()) {
          attempt();
          delay = Math.min(2 * delay, MAX_DELAY.toMillis());
        }
      }
    } catch (InterruptedException cancelled) {
      Thread.currentThread().interrupt();
    }
  }

  private void attempt() {
    try {
      consumer.prepare();
      consumer.start();
      health = Optional.empty();
    } catch (RuntimeException | LinkageError failure) {
      if (!stop.isRequested()) {
        consumer.worker().ifPresent(WorkerRuntime::stop);
        if (ClientFailure.linkageError(failure).isPresent()) {
          String problem = ErrorText.brief(failure);
          log.error("consumer group {} cannot start: {}", consumer.label(), problem);
          health = Optional.of(HealthSnapshot.connecting(State.FAILED, problem));
        } else if (failure instanceof LanekeeperException expected) {
          report(
              consumer.isBrokerOutage(expected) ? State.STARTING : State.OUTAGE,
              String.valueOf(expected.getMessage()));
        } else {
          report(State.OUTAGE, ErrorText.brief(failure));
        }
      }
    }
  }

  private void report(State state, String problem) {
    if (!health.flatMap(ConsumerHealth::problem).equals(Optional.of(problem))) {
      log.warn(
          "consumer group {} cannot start yet, and tries again in the background: {}",
          consumer.label(),
          problem);
    }
    health = Optional.of(HealthSnapshot.connecting(state, problem));
  }
}
