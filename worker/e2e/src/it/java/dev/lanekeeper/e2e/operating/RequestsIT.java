package dev.lanekeeper.e2e.operating;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Endpoint;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.StepsJar;
import dev.lanekeeper.testing.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Packaged workers execute the requests of commands that know only the database and the consumer
 * group.
 */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class RequestsIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final String FAILS_ONCE = "first-attempt throw\nfinish";

  private final String name = "requests-" + UUID.randomUUID();
  private final Path folder;
  private final Programs programs;
  private final LedgerDatabase database;
  private final List<RunningProgram> workers = new ArrayList<>();
  @AutoClose private final Sender sender;
  @AutoClose private final Endpoint endpoint = new Endpoint();

  RequestsIT(TestBroker broker, @TempDir Path folder) throws Exception {
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    this.folder = folder;
    this.programs = new Programs(folder, broker, name, name);
    this.database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    this.sender = new Sender(broker.endpoints(), name);
  }

  @AfterEach
  void stopWorkers() {
    workers.forEach(RunningProgram::close);
  }

  @Test
  void commandsFollowTheWorkersEffectPolicyAndKeyRules() throws Exception {
    endpoint.answers(Endpoint.actAndDrop());
    sender.sendPlain("A", "a1", "{}");
    startWorker(httpHandler() + " --on-unknown-effect park");
    awaitRows("select reason from message_group", "unknown effect");

    assertThat(run(65, "groups redrive A")).contains("leaves the decision to an operator");
    assertThat(run(65, "effects reconcile")).contains("its handler does not know either");
    run(0, "pause --reason test");
    assertThat(run(65, "groups redrive A " + httpHandler()))
        .contains("leaves the decision to an operator");
    assertThat(endpoint.requests()).hasSize(1);

    run(0, "groups redrive A --on-unknown-effect again " + httpHandler());
    run(0, "resume");
    sender.sendPlain("A", "a1", "{}");
    sender.sendPlain("A", "a2", "{}");
    awaitRows("select event_id from inbox order by event_id", "a1", "a2");
    assertThat(endpoint.requests()).hasSize(3);
  }

  @Test
  void groupThatFailedOnHttp500IsRedrivenAutomaticallyDespiteAnOutage() {
    endpoint.answers(Endpoint.status(500), Endpoint.status(503));
    sender.sendPlain("A", "a1", "{}");
    startWorker(httpHandler() + " --redrive-after 10s"); // Time for 'explain'.
    awaitRows("select reason from message_group", "unknown effect");

    assertThat(run(0, "groups explain A"))
        .contains("groups redrive")
        .doesNotContain("effects resolve");

    awaitRows("select fate from inbox", "applied");
    assertThat(endpoint.requests()).hasSize(3);
    assertThat(endpoint.effects()).hasSize(1);
  }

  @Test
  void redriveStopsOnASignalAndSurvivesTheDeathOfItsWorker() throws Exception {
    List<String> ids = IntStream.range(0, 20).mapToObj(i -> "a" + i).toList();
    Path latch = folder.resolve("latch");
    Map<String, String> steps = Map.of("a0", FAILS_ONCE, "a5", "await " + latch + "\nfinish");
    ids.forEach(id -> sender.sendPlain("A", id, steps.getOrDefault(id, "finish")));
    String handler = stepsHandler();
    JavaProcess victim = programs.workerProcess(database, workerOptions(handler));
    workers.add(victim);
    awaitRows("select count(*) from held_message", "20");

    try (JavaProcess command = programs.startRedrive(database, "A", "--rate", "0.001")) {
      awaitRows(applied("A"), "a0");
      sender.sendPlain("B", "b0", "finish");
      awaitRows(applied("B"), "b0");
      command.terminate();
      assertThat(command.await(TIMEOUT).stdout()).contains("stopped before its next message");
    }

    FutureTask<String> redrive = new FutureTask<>(() -> run(0, "groups redrive A --rate 2"));
    new Thread(redrive).start();
    await().atMost(TIMEOUT).until(() -> database.query(applied("A")).size() > 2);
    assertThat(run(0, "status")).contains(" " + victim.pid() + "@");
    startWorker(handler);
    victim.kill();
    Files.createFile(latch);

    assertThat(redrive).succeedsWithin(TIMEOUT).asString().contains("open");
    assertThat(database.query(applied("A"))).isEqualTo(ids);
  }

  @Test
  void pauseWaitsForTheTransactionOfAnAutomaticRedrive() throws Exception {
    Path latch = folder.resolve("latch");
    sender.sendPlain("A", "a0", "first-attempt throw\nawait " + latch + "\nfinish");
    startWorker(stepsHandler() + " --redrive-after 1s");
    awaitRows("select attempts from held_message", "2");

    FutureTask<String> pause = new FutureTask<>(() -> run(0, "pause --reason backup"));
    new Thread(pause).start();
    awaitRows("select state from worker where running > 0", "paused");
    assertThat(pause).isNotDone();
    Files.createFile(latch);
    assertThat(pause).succeedsWithin(TIMEOUT);

    assertThat(database.query(applied("A"))).containsExactly("a0");
  }

  @Test
  void fullGroupThatIsParkedForAGapContinuesWhenTheMessageArrives() throws Exception {
    sender.send("A", 2, "test.v1", "{}");
    workers.add(
        programs.worker(
            database, (httpHandler() + " --gap-timeout 1s --max-held 1").split(" ", -1)));
    awaitRows("select reason from message_group", "gap");
    assertThat(run(0, "groups explain A")).contains("continues by itself");

    sender.send("A", 1, "test.v1", "{}");

    awaitRows("select state from message_group", "open");
    assertThat(endpoint.requests())
        .extracting(request -> request.headers().getFirst("ce-id"))
        .containsExactly("1", "2");
  }

  private String httpHandler() {
    return "--handler http --http-allow-private --http-url " + endpoint.url();
  }

  private String stepsHandler() throws IOException {
    StepsJar.createTables(database.product(), Jdbi.create(database.url()));
    return "--handler steps --handlers-path " + StepsJar.build(folder);
  }

  private static String[] workerOptions(String options) {
    return (options + " --dedup-key key --max-attempts 1").split(" ", -1);
  }

  private void startWorker(String options) {
    RunningProgram worker = programs.worker(database, workerOptions(options));
    workers.add(worker);
    worker.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
  }

  private String run(int exitCode, String command) {
    ProgramResult result = programs.operate(database, command.split(" ", -1));
    assertThat(result.exitCode()).as(result.toString()).isEqualTo(exitCode);
    return result.stdout();
  }

  private static String applied(String group) {
    return "select id from done where part = 2 and message_group = '" + group + "' order by number";
  }

  private void awaitRows(String query, String... rows) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(database.query(query)).containsExactly(rows));
  }
}
