package dev.lanekeeper.e2e.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import com.example.steps.ArrivalsHandler;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.InProcessCommands;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RestartablePostgres;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.StepsJar;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A database is replaced by its backup, with PostgreSQL's own tools. */
@ExtendWith(BrokerExtension.class)
class RestoreIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** The workers in a backup count as running until their heartbeats are 30 seconds old. */
  private static final String AGE_BACKUP =
      "update worker set heartbeat_at = heartbeat_at - interval '1' hour";

  private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|\\S+");

  private final Path folder;
  private final LocalTestBroker broker;
  private final RestartablePostgres server;
  private final LedgerDatabase database;
  private final String databaseName;
  private final String name;
  private final String nameServerOption;
  private final String handlerPath;
  private final Programs programs;
  private final Sender sender;
  private final List<String> sent = new ArrayList<>();

  RestoreIT(@TempDir Path folder, TestBroker anyBroker) throws Exception {
    assumeThat(anyBroker).isInstanceOf(LocalTestBroker.class); // Its NameServer can be reached.
    this.folder = folder;
    broker = (LocalTestBroker) anyBroker;
    server = RestartablePostgres.start(tools().orElseThrow());
    database = new LedgerDatabase(server);
    databaseName = database.url().replaceAll(".*/|\\?.*", "");
    name = "restore-" + databaseName;
    broker.createTopic(name, 2);
    broker.createGroup(name, true);
    nameServerOption = "--name-server=" + broker.nameServer();
    handlerPath = "--handlers-path=" + StepsJar.build(folder, ArrivalsHandler.class);
    programs = new Programs(folder, broker, name, name);
    sender = new Sender(broker.endpoints(), name);
    database.execute(ArrivalsHandler.CREATE_TABLE);
  }

  @AfterEach
  void close() throws IOException {
    sender.close();
    server.close();
  }

  /** Debian keeps each version's programs in a folder of its own. */
  private static Optional<Path> tools() {
    Path versions = Path.of("/usr/lib/postgresql");
    if (!Files.isDirectory(versions)) {
      return Optional.empty();
    }
    try (Stream<Path> found = Files.list(versions)) {
      return found
          .map(version -> version.resolve("bin"))
          .filter(programs -> Files.exists(programs.resolve("initdb")))
          .filter(programs -> Files.exists(programs.resolve("pg_dump")))
          .findFirst();
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  @BeforeAll
  static void requireTools() {
    TestOptions.require(
        tools().isPresent(), "a PostgreSQL server with its tools (package postgresql)");
  }

  @Incident("the-database-was-restored")
  @Test
  void runbookWorksWithAConsoleAndASecondConsumerGroup() throws Exception {
    String other = name + "-other";
    broker.createGroup(other, true);
    database.execute("create role lanekeeper");
    List<String> consoleArguments =
        List.of(
            "-jar", Jars.worker().toString(), "console", "--db", database.url(), "--http-port=0");
    try (RunningProgram first = startWorker(programs);
        RunningProgram second = startWorker(new Programs(folder, broker, name, other));
        JavaProcess console = JavaProcess.start(folder, Map.of(), consoleArguments)) {
      send(10);
      awaitArrivals(20);
      await()
          .atMost(TIMEOUT)
          .until(() -> database.query("select topic from queue_checkpoint").size() == 2);
      runTool("pg_dump", "-Fc", "-f", "backup.dump", databaseName);
      send(30);
      awaitArrivals(80);
      await()
          .atMost(TIMEOUT)
          .until(() -> (console.stdout() + console.stderr()).contains("http://"));
      assertThat(rewind(65, "--to-restore").stderr()).contains("pause them first");

      for (String command : runbookCommands()) {
        for (String group : command.contains("GROUP") ? List.of(name, other) : List.of("")) {
          runFromRunbook(command.replace("GROUP", group));
        }
      }
      send(10);

      awaitArrivals(100);
      assertThat(arrivals().stream().distinct()).isEqualTo(sent);
      assertThat(arrivals())
          .containsExactlyInAnyOrderElementsOf(
              Collections.nCopies(2, sent).stream().flatMap(List::stream).toList());
      assertThat(List.of(first, second, console)).allMatch(RunningProgram::isAlive);
    }
  }

  @Test
  @Tag("long")
  void workerThatStartsOnABackupWaitsForARewind() throws Exception {
    send(10);
    try (RunningProgram worker = startWorker(programs)) {
      awaitArrivals(10); // The checkpoint also passes messages that are only deferred.
      await()
          .atMost(TIMEOUT)
          .until(() -> database.query("select next_offset from queue_checkpoint").contains("10"));
      runTool("pg_dump", "-Fc", "-f", "backup.dump", databaseName);
      send(90);
      awaitArrivals(100);
      worker.terminate();
      assertThat(worker.await(TIMEOUT).exitCode()).isZero();
    }
    runTool("pg_restore", "--clean", "--create", "-d", "postgres", "backup.dump");
    database.execute(AGE_BACKUP);
    send(5);

    try (RunningProgram worker = startWorker(programs);
        HealthWatch health = HealthWatch.of(worker)) {
      await().atMost(TIMEOUT).until(() -> health.metric("lanekeeper_database_restored") == 1);
      worker.awaitLog(TIMEOUT, "offset 10 is not recorded");
      assertThat(worker.stderr()).containsPattern("offsets to \\d{4}-");
      assertThat(programs.operate(database, "status").stdout())
          .contains("The database has lost commits, or messages were skipped");
      assertThat(operate(78, "doctor", "--endpoints", broker.endpoints()).stdout())
          .contains("has lost commits");
      assertThat(operate(65, "resume").stderr()).contains("--accept-loss");
      assertThat(operate(64, "resume", "--accept-loss").stderr()).contains("--reason");
      operate(0, "pause", "--reason=repair");
      assertUnsafeRewindsAreRefused();
      assertThat(arrivals()).hasSize(10);

      ProgramResult dryRun = rewind(0, "--to-restore", "--dry-run");
      assertThat(dryRun.stdout()).containsPattern("100 +10 +90 +0");
      assertThat(dryRun.stderr())
          .contains("has deleted", "decisions of operators", "other services");
      rewind(0, "--to=2020-01-01T00:00Z", "--force");
      operate(0, "resume");

      awaitArrivals(105);
      assertThat(arrivals()).isEqualTo(sent);
      assertThat(health.metric("lanekeeper_database_restored")).isZero();
      assertThat(health.metric("lanekeeper_commit_losses_total")).isOne();
    }
  }

  private void assertUnsafeRewindsAreRefused() {
    database.execute(
        "insert into digest_owner (consumer_group, forgotten_before) values ('"
            + name
            + "', timestamp '2021-01-01 00:00:00')");
    assertThat(rewind(65, "--to=2020-01-01T00:00Z").stderr()).contains("applied twice", "--force");
    assertThat(rewind(65, "--to=" + Instant.now()).stderr()).contains("do not come again");
    database.execute(
        "insert into known_broker (consumer_group, topic, broker) values ('"
            + name
            + "', '"
            + name
            + "', 'down')");
    assertThat(rewind(69, "--to-restore").stderr()).contains("broker down is missing");
    database.execute("delete from known_broker where broker = 'down'");
  }

  private static List<String> runbookCommands() throws IOException {
    List<String> commands =
        Files.readAllLines(Checkout.ROOT.resolve("ops/README.md")).stream()
            .dropWhile(line -> !line.equals("### Restore a backup"))
            .skip(1)
            .takeWhile(line -> !line.startsWith("#"))
            .filter(line -> line.startsWith("    "))
            .toList();
    assertThat(commands).isNotEmpty();
    return commands;
  }

  private void runFromRunbook(String command) throws Exception {
    String filled =
        command
            .replace("jdbc:postgresql://db.example/orders_new", server.url("orders_new"))
            .replace("orders", databaseName)
            .replace("TOPIC", name)
            .replace("NAMESERVER:9876", broker.nameServer());
    List<String> words =
        WORD.matcher(filled)
            .results()
            .map(word -> Objects.requireNonNullElse(word.group(1), word.group()))
            .toList();
    if (!words.get(0).equals("java")) {
      runTool(words.toArray(String[]::new));
      if (words.get(0).equals("pg_restore")) {
        runTool("psql", "-c", AGE_BACKUP, databaseName + "_new");
      }
      return;
    }
    List<String> arguments = new ArrayList<>(words.subList(3, words.size()));
    if (!arguments.contains("--db")) {
      arguments.addAll(List.of("--db", database.url()));
    }
    ProgramResult result = InProcessCommands.worker(arguments);
    assertThat(result.exitCode()).as(command + ": " + result.stderr()).isZero();
  }

  private RunningProgram startWorker(Programs consumerGroup) {
    return consumerGroup.worker(
        database, handlerPath, "--handler=arrivals", "--dedup-key=key", "--start-from=first");
  }

  private void send(int count) {
    for (int i = 0; i < count; i++) {
      String id = "m" + sent.size();
      sender.sendPlain("A", id, "{}");
      sent.add(id);
    }
  }

  private List<String> arrivals() {
    return database.query("select id from arrival order by number");
  }

  private void awaitArrivals(int count) {
    await().atMost(TIMEOUT).until(() -> arrivals().size() >= count);
  }

  private ProgramResult rewind(int exitCode, String... options) {
    return operate(
        exitCode,
        Stream.concat(Stream.of("rewind", nameServerOption, "--reason=test"), Stream.of(options))
            .toArray(String[]::new));
  }

  private ProgramResult operate(int exitCode, String... arguments) {
    ProgramResult result = programs.operate(database, arguments);
    assertThat(result.exitCode()).as(result.stdout() + result.stderr()).isEqualTo(exitCode);
    return result;
  }

  private void runTool(String... words) throws Exception {
    List<String> command = new ArrayList<>(List.of(words));
    command.set(0, tools().orElseThrow().resolve(words[0]).toString());
    Path output = folder.resolve("tool.txt");
    ProcessBuilder process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    process
        .environment()
        .putAll(
            Map.of(
                "PGHOST",
                "127.0.0.1",
                "PGPORT",
                Integer.toString(server.port()),
                "PGUSER",
                "postgres"));
    assertThat(process.start().waitFor()).as(command + ": " + Files.readString(output)).isZero();
  }
}
