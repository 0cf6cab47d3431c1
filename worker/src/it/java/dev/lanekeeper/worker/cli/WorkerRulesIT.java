package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static dev.lanekeeper.testing.RecordedStream.plain;
import static dev.lanekeeper.testing.RecordedStream.rules;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.consumer.WorkerRules;
import dev.lanekeeper.core.message.QueueGroup;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.consumer.WorkerState;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ClosedPort;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.slf4j.LoggerFactory;

@ParameterizedClass
@EachDatabase
class WorkerRulesIT {
  private final Logger logger = (Logger) LoggerFactory.getLogger("dev.lanekeeper.events");
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final ProcessingFixture fixture;

  WorkerRulesIT(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void close() {
    logger.detachAppender(log);
    fixture.close();
  }

  @Test
  void newConsumerGroupKeepsQueueOrderAndSortsKeys() {
    start("");
    fixture.process(sequenced("A", 1));

    assertThat(start("").values()).containsEntry(Rule.KEY_ORDER, "sorted");
    assertThat(fixture.query("select setting from consumer_rule where name = 'group-key'"))
        .containsExactly("queue");
    assertThat(log.list).isEmpty();
  }

  @Test
  void pauseOfAGroupBeforeTheFirstStartLeavesKeysSorted() {
    CommandRun pause =
        CommandRun.of(
            fixture, (_, _) -> Optional.empty(), "groups", "pause", "a b", "--reason=test");
    assertThat(fixture.query("select state from message_group"))
        .as(pause.err())
        .containsExactly("paused");

    assertThat(start("--group-key key").get(Rule.KEY_ORDER)).isEqualTo("sorted");
  }

  @Test
  void orderOfKeysStaysAsItIsRecorded() {
    start("");
    fixture.execute("update consumer_rule set setting = 'as-sent' where name = 'key-order'");

    assertThat(start("").get(Rule.KEY_ORDER)).isEqualTo(Rule.KEYS_AS_SENT);
    assertThat(log.list).isEmpty();
  }

  @Test
  void workerWithoutTheRecordedRulesStopsAndPrintsThem() throws IOException {
    start("--group-key message --dedup-key json:/event id");

    assertThat(refusedStart("--topic=test"))
        .containsSubsequence(
            "--group-key message",
            "--dedup-key 'json:/event id'",
            "--group-key queue",
            "--dedup-key cloudevents");
  }

  @Test
  void defaultInTheSettingsFileIsAnExplicitChange(@TempDir Path folder) throws IOException {
    start("--group-key message --dedup-key key --type-key tag --ignore-types viewed");
    Path file =
        Files.writeString(
            folder.resolve("worker.properties"),
            "group-key=queue\ndedup-key=cloudevents\ntopics.test.ignore-types=\n");

    assertThat(refusedStart("--topic=test", "--config=" + file))
        .contains("--type-key tag")
        .doesNotContain("--group-key", "--dedup-key", "--ignore-types");
  }

  @Test
  void ruleOfOneOfSeveralTopicsIsPrintedForThatTopic() throws IOException {
    start("--dedup-key key");

    assertThat(refusedStart("--topic=test,zebra")).contains("topics.test.dedup-key=key");
  }

  @Test
  void doctorPredictsTheRefusedStart() throws IOException {
    start("--dedup-key key");

    assertThat(doctor("--handler=ledger")).containsSubsequence("key rules", "--dedup-key key");
    assertThat(doctor("--handler=ledger", "--dedup-key=key")).doesNotContain("key rules");
  }

  @Test
  void doctorAsksNothingAboutTheHandlerOfAnApplication() throws IOException {
    start("--dedup-key key");
    var application =
        new WorkerRow.Identity(
            CONSUMER_GROUP, "test", "host", 1, "1", "simple", List.of("application"));
    fixture
        .database()
        .jdbi()
        .useHandle(it -> new WorkerRows().insert(it, "id", application, WorkerState.RECEIVING));

    assertThat(doctor()).doesNotContain("key rules", "decision");
  }

  private String doctor(String... options) throws IOException {
    try (ClosedPort proxy = new ClosedPort()) {
      Stream<String> command =
          Stream.of(
              "doctor",
              "--topic=test",
              "--group=" + CONSUMER_GROUP,
              "--endpoints=" + proxy.address());
      return CommandRun.onDatabase(
              fixture, Stream.concat(command, Stream.of(options)).toArray(String[]::new))
          .out();
    }
  }

  /** Runs a worker that must stop before it asks the broker, and returns its error. */
  private String refusedStart(String... options) throws IOException {
    try (ServerSocket silentBroker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Stream<String> command =
          Stream.of(
              "run",
              "--handler=ledger",
              "--http-port=0",
              "--group=" + CONSUMER_GROUP,
              "--endpoints=127.0.0.1:" + silentBroker.getLocalPort());
      CommandRun run =
          CommandRun.onDatabase(
              fixture, Stream.concat(command, Stream.of(options)).toArray(String[]::new));
      assertThat(run.exitCode()).as(run.err()).isEqualTo(78);
      return run.err();
    }
  }

  @Test
  void changedRuleIsLoggedWithItsEffect() {
    start("--dedup-key key");
    start("--dedup-key json:/id");
    start("--dedup-key json:/id");

    assertThat(log.list)
        .singleElement()
        .asString()
        .contains("--dedup-key", "was \"key\" and is \"json:/id\"", "applied twice");
  }

  @Test
  void commandUsesTheRecordedRulesUnlessAnOptionNamesOthers() {
    fixture.process(plain("k", "{}"));
    start("--dedup-key key");
    MessageHandler handler = (_, _) -> Optional.empty();
    String queue = QueueGroup.name("broker-a", 0);

    CommandRun.of(
        fixture, handler, "groups", "redrive", queue, "--reason=test", "--dedup-key=cloudevents");
    assertThat(fixture.query("select event_id from inbox")).isEmpty();

    CommandRun.of(fixture, handler, "groups", "redrive", queue, "--reason=test");
    assertThat(fixture.query("select event_id from inbox")).containsExactly("k");
  }

  private ConsumerRules start(String options) {
    Jdbi jdbi = fixture.database().jdbi();
    ConsumerRules rules =
        WorkerRules.resolve(jdbi, CONSUMER_GROUP, rules(options), Spelling.COMMAND_LINE);
    WorkerRules.record(jdbi, CONSUMER_GROUP, rules, Spelling.COMMAND_LINE);
    return rules;
  }
}
