package dev.lanekeeper.e2e.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Applications that embed the engine, each in a JVM of its own. */
@ExtendWith(BrokerExtension.class)
class EmbeddedIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir Path folder = Path.of("");

  @Test
  void twoConsumersShareAnApplicationAndLeaveNothingBehind(TestBroker broker) throws Exception {
    LedgerDatabase database = LedgerDatabase.empty(DatabaseProduct.POSTGRESQL, folder);
    database.execute("create table step (number serial, name text)");
    broker.createTopic("guest", 1);
    broker.createGroup("guest-a", true);
    broker.createGroup("guest-b", true);
    try (Sender sender = new Sender(broker.endpoints(), "guest")) {
      Stream.of("1", "1", "2").forEach(step -> sender.sendPlain("order", step, step));
    }
    Programs commands = new Programs(folder, broker, "guest", "guest-b");

    try (JavaProcess application =
        start(
            "-cp",
            System.getProperty("java.class.path"),
            GuestApplication.class.getName(),
            database.url(),
            broker.endpoints())) {
      await()
          .atMost(TIMEOUT)
          .until(() -> !application.isAlive() || application.stdout().contains("waiting"));
      assertThat(application.isAlive()).as(application::stderr).isTrue();
      ProgramResult doctor =
          commands.operate(database, "doctor", "--endpoints", broker.endpoints());
      assertThat(doctor.exitCode()).as(doctor::toString).isZero();
      commands.groups(database, "skip-head", "order", "--reason", "test");
      assertThat(application.await(TIMEOUT).exitCode()).as(application::stderr).isZero();
    }
    assertThat(database.query("select name from step order by number"))
        .containsExactly("guest-a 1", "guest-a 2");
  }

  /** {@code -Dembedded.project} selects a copy of the sample that was built elsewhere. */
  @Test
  void sampleAppliesMessagesOnceAndInOrderThroughAKill(TestBroker broker) throws Exception {
    LedgerDatabase database = LedgerDatabase.empty(DatabaseProduct.POSTGRESQL, folder);
    database.execute("create table step (number serial, owner text, name text)");
    broker.createTopic("steps", 2);
    broker.createGroup("step-log", true);
    List<String> owners = List.of("ann", "bob", "eve");
    List<String> steps = IntStream.rangeClosed(1, 10).mapToObj(String::valueOf).toList();
    try (Sender sender = new Sender(broker.endpoints(), "steps")) {
      for (String step : steps) {
        owners.forEach(owner -> sender.sendPlain(owner, owner + step, step));
        sender.sendPlain("ann", "ann" + step, step);
      }
    }
    Path target =
        Optional.ofNullable(System.getProperty("embedded.project"))
            .map(project -> Path.of(project, "target").toAbsolutePath())
            .orElseGet(() -> Jars.embeddedSample().getParent());
    String jar = target.resolve("embedded.jar").toString();

    try (JavaProcess killed =
        start("-Dlanekeeper.fault=committed:8", "-jar", jar, database.url(), broker.endpoints())) {
      assertThat(killed.await(TIMEOUT).exitCode()).as(killed::stderr).isEqualTo(137);
    }
    assertThat(database.query("select name from step")).hasSizeBetween(1, 29);
    try (JavaProcess next = start("-jar", jar, database.url(), broker.endpoints())) {
      await().atMost(TIMEOUT).until(() -> database.query("select name from step").size() >= 30);
      next.terminate();
      assertThat(next.await(TIMEOUT).stderr()).doesNotContain("restricted method");
    }

    for (String owner : owners) {
      assertThat(
              database.query("select name from step where owner = '" + owner + "' order by number"))
          .isEqualTo(steps);
    }
  }

  private JavaProcess start(String... arguments) {
    return JavaProcess.start(
        folder,
        Map.of(),
        Stream.concat(Stream.of("-Drocketmq.log.root=" + folder), Stream.of(arguments)).toList());
  }
}
