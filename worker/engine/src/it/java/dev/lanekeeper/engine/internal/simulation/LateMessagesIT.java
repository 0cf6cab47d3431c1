package dev.lanekeeper.engine.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.store.consumer.Condition;
import dev.lanekeeper.core.store.consumer.UnfinishedMessage;
import dev.lanekeeper.core.store.consumer.UnfinishedMessage.Place;
import dev.lanekeeper.core.store.queue.QueueKey;
import dev.lanekeeper.core.store.queue.QueuePositions;
import dev.lanekeeper.core.store.queue.UnorderedMessages;
import dev.lanekeeper.core.store.queue.UnorderedMessages.Entry;
import dev.lanekeeper.core.store.queue.UnorderedMessages.Status;
import dev.lanekeeper.engine.internal.operate.ConsumerStatus;
import dev.lanekeeper.engine.internal.operate.LongestWait.Coverage;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.Messages;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Waits that no outage explains, and false alarms. {@link HeadlineCheck} judges each step, so these
 * tests assert only that they have reached their case.
 */
class LateMessagesIT {

  private static final Duration PAST_THE_LIMIT = Duration.ofSeconds(370);

  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @CsvSource({"SIMPLE, true", "PUSH, false"})
  void messagesBehindASlowHandlerAreLateInTheBroker(Mode mode, boolean hasNameServer)
      throws Exception {
    Simulation.run(
        folder,
        setup(mode, 1, Map.of("defer-after", "off")),
        simulation -> {
          simulation.hasNameServer = hasNameServer;
          simulation.producerClockError = Duration.ofHours(1);
          simulation.start(false);
          IntStream.range(0, 38).forEach(_ -> simulation.send("slow", 0, 10));

          simulation.pass(PAST_THE_LIMIT);

          assertLate(simulation, Place.BROKER);
          assertThat(simulation.headline.status().longestWait().coverage())
              .isEqualTo(hasNameServer ? Coverage.BACKLOG : Coverage.RECEIVED);
          for (int second = 0; second < 120 && !simulation.pending().isEmpty(); second++) {
            simulation.step();
          }
          simulation.pass(Duration.ofSeconds(20));
          assertThat(simulation.headline.status().headline().kind()).isEqualTo(Condition.Kind.OK);
        });
  }

  @Test
  void workerReportsTheLimitOfDeferredMessagesWhileItIsReached() throws Exception {
    Simulation.run(
        folder,
        setup(Mode.SIMPLE, 1, Map.of("max-deferred", "2")),
        simulation -> {
          IntStream.range(0, 4).forEach(_ -> simulation.send("slow", 0, 10));
          simulation.start(false);

          simulation.pass(Duration.ofSeconds(12));
          assertThat(simulation.headline.status().headline().kind())
              .isEqualTo(Condition.Kind.DEFERRAL_LIMIT);

          simulation.pass(Duration.ofSeconds(50));
          assertThat(simulation.headline.status().headline().kind()).isEqualTo(Condition.Kind.OK);
        });
  }

  /** Only the backlog shows a queue that is locked by a consumer that is no worker. */
  @Test
  void messageThatNoWorkerReceivesIsLateWithANameServer() throws Exception {
    Simulation.run(
        folder,
        setup(Mode.SIMPLE, 1, Map.of()),
        simulation -> {
          simulation.send("locked");
          simulation.broker.receive(1, Duration.ofHours(1), Optional.empty());
          simulation.start(false);

          simulation.pass(PAST_THE_LIMIT);

          assertLate(simulation, Place.BROKER);
        });
  }

  @ParameterizedTest
  @CsvSource({"SIMPLE, false", "PUSH, true"})
  void ageOfADeferredMessageIncludesItsTimeInTheBroker(Mode mode, boolean hasNameServer)
      throws Exception {
    Simulation.run(
        folder,
        setup(mode, 1, Map.of()),
        simulation -> {
          simulation.hasNameServer = hasNameServer;
          simulation.producerClockError = Duration.ofHours(1);
          IntStream.range(0, 12).forEach(_ -> simulation.send("slow", 0, 10));
          simulation.pass(Duration.ofSeconds(270));
          simulation.start(false);

          simulation.pass(PAST_THE_LIMIT.minusSeconds(270));

          assertLate(simulation, Place.DEFERRED);
        });
  }

  @Incident("the-backlog-is-unknown")
  @Test
  void ageIsUnknownWhileNoWorkerReachesTheNameServer() throws Exception {
    Simulation.run(
        folder,
        setup(Mode.SIMPLE, 1, Map.of()),
        simulation -> {
          SimulatedWorker worker = simulation.start(false);
          simulation.pass(Duration.ofSeconds(20));
          assertThat(worker.gauge("unfinished.oldest")).isZero();

          worker.client.isNameServerDown = true;
          simulation.pass(Duration.ofSeconds(20));

          assertThat(worker.gauge("backlog")).isNaN();
          assertThat(worker.gauge("unfinished.oldest")).isNaN();
          ConsumerStatus status = simulation.headline.status();
          assertThat(status.backlog()).isEmpty();
          assertThat(status.longestWait().age()).isEmpty();
          assertThat(status.headline().kind()).isEqualTo(Condition.Kind.UNKNOWN);
          assertThat(worker.isReady()).isTrue();

          worker.client.isNameServerDown = false;
          simulation.pass(Duration.ofSeconds(20));

          assertThat(worker.gauge("unfinished.oldest")).isZero();
          assertThat(simulation.headline.status().headline().kind()).isEqualTo(Condition.Kind.OK);
        });
  }

  @Test
  void receivedMessageIsLateAlthoughTheNameServerIsLost() throws Exception {
    Simulation.run(
        folder,
        setup(Mode.SIMPLE, 1, Map.of()),
        simulation -> {
          IntStream.range(0, 12).forEach(_ -> simulation.send("slow", 0, 10));
          simulation.pass(Duration.ofSeconds(270));
          SimulatedWorker worker = simulation.start(false);
          worker.client.isNameServerDown = true;

          simulation.pass(PAST_THE_LIMIT.minusSeconds(270));

          assertThat(simulation.headline.status().headline().kind()).isEqualTo(Condition.Kind.LATE);
          assertThat(worker.gauge("unfinished.oldest")).isGreaterThan(300);
        });
  }

  @Test
  void messageWithAWrongTimeDoesNotInheritTheWaitOfAnother() throws Exception {
    Simulation.run(
        folder,
        setup(Mode.SIMPLE, 1, Map.of()),
        simulation -> {
          simulation.producerClockError = Duration.ofHours(-1);
          simulation.send("early");
          simulation.pass(Duration.ofSeconds(210));
          IntStream.range(0, 11).forEach(_ -> simulation.send("slow", 0, 10));
          simulation.start(false);

          simulation.pass(Duration.ofSeconds(105));

          assertThat(simulation.headline.status().longestWait().deferredGroup()).isPresent();
        });
  }

  @Test
  void unorderedMessageGrowsOlderWhileOthersArrive() throws Exception {
    Simulation.run(
        folder,
        setup(Mode.SIMPLE, 1, Map.of()),
        simulation -> {
          simulation.start(false);
          var queue = new QueueKey("broker-a", 9);
          var message = new Entry(queue, 7, Messages.unsequenced("A", "1"), Status.WAITING);
          Handle database = simulation.database.direct;
          var unordered = new UnorderedMessages(Simulation.GROUP, MemoryBroker.TOPIC);
          new QueuePositions(Simulation.GROUP, MemoryBroker.TOPIC).markUnordered(database, queue);
          unordered.add(database, message);
          unordered.markReported(database); // It waits for offset 0, and causes no further pause.

          simulation.pass(Duration.ofSeconds(40));
          database.execute("update queue_position set unordered_at = shifted_now()");
          simulation.pass(Duration.ofSeconds(10));

          assertThat(simulation.headline.status().longestWait().age().orElseThrow())
              .isGreaterThan(Duration.ofSeconds(30));
        });
  }

  /**
   * The producer's clock is an hour behind, each message follows one that the filter leaves out,
   * and one worker stands by. Then the topic is quiet, with left-out messages at its end.
   */
  @ParameterizedTest
  @CsvSource({"SIMPLE, false", "PUSH, true"})
  void nothingIsLateWhileNoMessageWaitsLong(Mode mode, boolean hasNameServer) throws Exception {
    Simulation.run(
        folder,
        setup(mode, 2, Map.of("tags", "wanted")),
        simulation -> {
          simulation.hasNameServer = hasNameServer;
          simulation.producerClockError = Duration.ofHours(-1);
          SimulatedWorker bad = simulation.start(true);
          IntStream.range(0, 16).forEach(i -> simulation.send(SimulatedWorker.BROKEN + i));
          simulation.pass(Duration.ofSeconds(20));
          simulation.start(false);
          IntStream.range(0, 4).forEach(_ -> simulation.send("slow", 0, 5));
          simulation.pass(Duration.ofSeconds(40));
          simulation.broker.send("slow", "last", MemoryBroker.UNWANTED, "{}", Instant.EPOCH);

          simulation.pass(PAST_THE_LIMIT);

          assertThat(bad.isReady()).isFalse();
          assertThat(simulation.pending()).isEmpty();
          assertThat(simulation.headline.status().longestWait().age()).hasValue(Duration.ZERO);
        });
  }

  private static Setup setup(Mode mode, int workers, Map<String, String> settings) {
    return new Setup(mode, settings, 4, workers, Setup.STOCK_RETRIES, 1, 0);
  }

  private static void assertLate(Simulation simulation, Place place) {
    Duration waited = simulation.headline.longestWait();
    UnfinishedMessage oldest = simulation.headline.status().longestWait().message().orElseThrow();
    assertThat(waited).isGreaterThan(PAST_THE_LIMIT.minusSeconds(1));
    assertThat(oldest.place()).isEqualTo(place);
    assertThat(oldest.age()).isBetween(waited.minusSeconds(20), waited.plusSeconds(1));
    assertThat(simulation.headline.status().conditions())
        .anyMatch(condition -> condition.kind() == Condition.Kind.LATE);
  }
}
