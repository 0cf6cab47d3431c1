package dev.lanekeeper.e2e.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.fault.Step;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.EffectWorkers;
import dev.lanekeeper.testing.Endpoint;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Crashes processes before, during and after the external call for a held message. */
@Tag("long")
@ExtendWith(BrokerExtension.class)
class HeldEffectsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** Selects the messages that have a recently started attempt. */
  private static final String IN_PROGRESS =
      """
      select event_id from held_message
       where started_at > current_timestamp - interval '10' second
      """;

  @TempDir Path folder = Path.of("");

  /** Each worker has its own consumer group, and therefore receives every message of the topic. */
  @Test
  @Execution(ExecutionMode.CONCURRENT)
  void crashesWhileDrainingProduceOneEffectPerMessage(TestBroker broker) throws Exception {
    LedgerDatabase database = database();
    broker.createTopic("drained", 1);
    try (Endpoint endpoint = new Endpoint();
        Sender sender = new Sender(broker.endpoints(), "drained")) {
      EffectWorkers before =
          new EffectWorkers(folder, broker, "drained", "drained-before", database, endpoint);
      EffectWorkers during =
          new EffectWorkers(folder, broker, "drained", "drained-during", database, endpoint);
      EffectWorkers after =
          new EffectWorkers(folder, broker, "drained", "drained-after", database, endpoint);
      sender.send("g", 2, "test.v1", "{}"); // Held until sequence 1 arrives.
      sender.send("g", 1, "test.v1", "{}");
      try (JavaProcess one = before.dyingHttp(Step.EFFECT_CLAIMED, 2);
          JavaProcess two = during.httpProcess("/stall/2");
          JavaProcess three = after.dyingHttp(Step.EFFECT_CALLED, 2)) {
        during.awaitCrashes(one, two, three);
      }
      assertThat(database.query("select event_id from held_message"))
          .containsExactly("2", "2", "2");
      try (RunningProgram one = before.http("/");
          RunningProgram two = during.http("/");
          RunningProgram three = after.http("/")) {
        await().atMost(TIMEOUT).until(() -> before.applied() == 6);
        assertThat(List.of(one, two, three)).allMatch(RunningProgram::isAlive);
      }
      before.assertOneEffectEach(6);
      assertThat(endpoint.requests()).hasSize(6 + 2);
      assertThat(database.query("select event_id from held_message")).isEmpty();
    }
  }

  @Test
  @Execution(ExecutionMode.CONCURRENT)
  void crashesWhileRedrivingProduceOneEffectPerMessage(TestBroker broker) throws Exception {
    LedgerDatabase database = database();
    broker.createTopic("redriven", 1);
    try (Endpoint endpoint = new Endpoint()) {
      EffectWorkers workers =
          new EffectWorkers(folder, broker, "redriven", "redriven", database, endpoint);
      Endpoint.Behaviour refused = Endpoint.status(400);
      endpoint.answers(refused, refused, refused);
      workers.sendTwoEach(3);
      ProgramResult parking = workers.http("/", "--until-idle", "2s").await(TIMEOUT);
      assertThat(parking.exitCode()).as(parking.stderr()).isZero();
      assertThat(database.query("select event_id from held_message order by event_id"))
          .containsExactly("1", "1", "1", "2", "2", "2");

      try (JavaProcess before = workers.dyingRedrive("g-0", Step.EFFECT_CLAIMED);
          JavaProcess during = workers.redrive("g-1", "/stall");
          JavaProcess after = workers.dyingRedrive("g-2", Step.EFFECT_CALLED)) {
        workers.awaitCrashes(before, during, after);
      }
      await().atMost(TIMEOUT).until(() -> database.query(IN_PROGRESS).isEmpty());
      ProgramResult redrive = workers.redriveAll();

      assertThat(redrive.exitCode()).as(redrive.stdout() + redrive.stderr()).isZero();
      assertThat(workers.applied()).isEqualTo(6);
      workers.assertOneEffectEach(6);
      assertThat(endpoint.requests()).hasSize(3 + 6 + 2);
    }
  }

  private LedgerDatabase database() {
    return new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
  }
}
