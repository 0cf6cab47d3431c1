package dev.lanekeeper.worker.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.steps.ArrivalsHandler;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Listeners;
import dev.lanekeeper.core.process.MessageLease;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.consumer.KnownBrokers;
import dev.lanekeeper.core.store.consumer.TopicConsumer;
import dev.lanekeeper.core.store.consumer.TopicRegistration;
import dev.lanekeeper.engine.LaneConsumer;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import dev.lanekeeper.engine.internal.runtime.EngineConsumer;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.InProcessCommands;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.StepsJar;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.worker.config.Login;
import dev.lanekeeper.worker.config.Login.Grant;
import dev.lanekeeper.worker.operate.CommandHints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Commands and the console on a consumer group with two topics. Both have a parked group {@code
 * both}, and each has one of its own.
 */
class TopicCommandsIT {
  private static final String TOKEN = "correct-horse-battery-staple";

  private final String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
  @AutoClose private final Database database = TestDatabases.open(url);

  @BeforeEach
  void parkGroups() {
    Lanekeeper.Builder builder = Lanekeeper.builder(database.dataSource()).set("dedup-key", "key");
    for (String topic : List.of("orders", "refunds")) {
      builder.consumer(
          topic,
          "shop",
          consumer ->
              consumer.handler((_, _) -> {
                throw new RejectedMessageException("no currency");
              }));
    }
    try (Lanekeeper keeper = builder.build()) {
      for (LaneConsumer consumer : keeper.consumers()) {
        park((EngineConsumer) consumer, List.of("both", "only-" + consumer.topic()));
      }
    }
  }

  private static void park(EngineConsumer consumer, List<String> groups) {
    var processor = consumer.processing(UnaryOperator.identity(), Listeners.of()).processor();
    for (String group : groups) {
      byte[] body = "finish".getBytes(UTF_8);
      RawMessage raw =
          new RawMessage(
              consumer.topic(), group, "tag", group, Map.of(), body, group, 1, Instant.EPOCH);
      GroupKey key = new GroupKey(consumer.storedName(), consumer.topic(), group);
      processor.process(
          List.of(Envelope.of(key, raw, MessageLease.unlimited(), false)), HandlerSlot.NONE);
    }
  }

  @Test
  void listsShowAllTopicsUnlessOneIsNamed() {
    assertThat(succeed("groups", "list")).contains("only-orders", "only-refunds");
    assertThat(succeed("groups", "list", "--topic", "refunds"))
        .contains("only-refunds")
        .doesNotContain("orders");
    assertThat(succeed("find", "both", "--output", "json"))
        .contains(
            "\"consumer_group\":\"shop\",\"topic\":\"orders\"",
            "\"consumer_group\":\"shop\",\"topic\":\"refunds\"");
    assertThat(run("groups", "list", "--topic", "refund").stderr())
        .contains("has no topic refund; choose one with --topic orders or refunds");
  }

  @Test
  void uniqueNameNeedsNoTopic() {
    assertThat(succeed("groups", "explain", "only-refunds"))
        .contains("--group shop --topic refunds");
    assertThat(succeed("history", "only-refunds")).contains("no currency");

    succeed("groups", "skip-head", "only-refunds", "--reason", "test");
    String letter = succeed("dead-letters", "list").lines().toList().get(1).split("\\s+", -1)[0];
    assertThat(succeed("dead-letters", "show", letter)).contains("refunds");
    succeed("dead-letters", "discard", letter, "--reason", "test");

    assertThat(parked()).containsExactly("orders both", "orders only-orders", "refunds both");
  }

  @Test
  void ambiguousNameChangesNothingWithoutATopic() {
    ProgramResult refused = run("groups", "skip-head", "both", "--reason", "test");
    assertThat(refused.exitCode()).isEqualTo(65);
    assertThat(refused.stderr())
        .contains("several topics have a group both; choose one with --topic orders or refunds");
    assertThat(parked()).hasSize(4);

    succeed("groups", "skip-head", "both", "--topic", "refunds", "--reason", "test");
    assertThat(parked()).contains("orders both").doesNotContain("refunds both");
  }

  @Test
  void pauseAndResumeApplyToAllTopicsUnlessOneIsNamed() {
    assertThat(succeed("pause", "--reason", "disk"))
        .contains("shop in topic orders is paused", "shop in topic refunds is paused");
    succeed("resume", "--topic", "orders");
    assertThat(succeed("status"))
        .contains("shop in topic orders is not paused", "shop in topic refunds is paused");
    succeed("resume");
    assertThat(query("select consumer_group from consumer_pause")).isEmpty();
    assertThat(run("resume").stderr()).contains("is not paused");
  }

  @Test
  void brokerIsRetiredInAllTopicsThatMissIt() {
    for (TopicConsumer each : database.jdbi().withHandle(new ConsumerNames("shop")::topics)) {
      for (Set<String> route : List.of(Set.of("a", "b"), Set.of("a"))) {
        database
            .jdbi()
            .useHandle(
                handle -> new KnownBrokers().record(handle, each.name(), each.topic(), route));
      }
    }

    succeed("brokers", "retire", "b", "--reason", "test");

    assertThat(query("select broker from known_broker")).containsExactly("a", "a");
    assertThat(run("brokers", "retire", "a", "--reason", "test").stderr())
        .contains("several topics");
  }

  @Test
  void redriveWithoutAWorkerUsesTheHandlerOfEachTopic(@TempDir Path folder) throws IOException {
    database.jdbi().useHandle(handle -> handle.execute(StepsJar.CREATE_DONE));
    database.jdbi().useHandle(handle -> handle.execute(ArrivalsHandler.CREATE_TABLE));
    Path arrivals =
        StepsJar.build(Files.createDirectory(folder.resolve("other")), ArrivalsHandler.class);
    Path settings =
        Files.write(
            folder.resolve("worker.properties"),
            List.of(
                "topic=orders,refunds",
                "handlers-path=" + StepsJar.build(folder) + "," + arrivals,
                "handler=steps",
                "topics.refunds.handler=arrivals"));

    assertThat(succeed("groups", "redrive", "--all-parked", "--config", settings.toString()))
        .containsPattern("both .* orders")
        .containsPattern("both .* refunds");

    assertThat(query("select id from done where part = 1"))
        .containsExactlyInAnyOrder("both", "only-orders");
    assertThat(query("select id from arrival")).containsExactlyInAnyOrder("both", "only-refunds");
  }

  @Test
  void wrongSettingsOfATopicAreReported(@TempDir Path folder) throws IOException {
    Map<String, String> problems =
        Map.of(
            "topics.refund.handler=http", "belongs to none of the topics orders, refunds",
            "topics.refunds.mode=pull", "a topic has only handler, tags",
            "topics.refunds.dedup-key=nonsense", "topic refunds: --dedup-key",
            "topics.refunds.sql-filter=a = 1", "use either --tags or --sql-filter");
    for (Map.Entry<String, String> problem : problems.entrySet()) {
      Path settings =
          Files.write(
              folder.resolve("worker.properties"),
              List.of("topic=orders,refunds", "tags=paid", problem.getKey()));

      ProgramResult result = run("config", "check", "--config", settings.toString());

      assertThat(result.exitCode()).isNotZero();
      assertThat(result.stderr()).contains(problem.getValue());
    }
  }

  @Test
  void consoleOfTheConsumerGroupHasPagesForEachTopic() throws Exception {
    ConsoleSettings settings =
        new ConsoleSettings(
            "shop",
            false,
            "127.0.0.1",
            0,
            Optional.empty(),
            false,
            Optional.of(Login.withToken(TOKEN, Grant.READING_AND_CHANGES)));
    try (Console console = new Console(settings, database, CommandHints.PLAIN, Optional.empty())) {
      FormClient client = new FormClient(console.url());
      client.signIn(TOKEN);

      assertThat(client.get(""))
          .contains(">shop@orders<", ">shop@refunds<", "consumers/shop%40refunds/");
      assertThat(client.get("consumers/shop%40refunds/groups"))
          .contains("only-refunds")
          .doesNotContain("only-orders");
      assertThat(client.get("consumers/shop/")).contains("Pause all workers of topic orders");
      client.send("consumers/shop%40refunds/pause-workers", Map.of("reason", "test"));
      assertThat(query("select consumer_group from consumer_pause"))
          .containsExactly("shop@refunds");
    }
  }

  @ParameterizedTest
  @CsvSource({"orders, refunds", "refunds, orders"})
  void topicIsRemovedOnlyWhenNothingWaitsAndReturnsWithItsName(String topic, String other) {
    String[] remove = {"topics", "remove", topic, "--reason", "test"};
    ConsumerNames names = new ConsumerNames("shop");
    List<TopicConsumer> before = database.jdbi().withHandle(names::topics);
    assertThat(run(remove).stderr()).contains("2 unfinished messages");
    succeed("groups", "skip-head", "both", "--topic", topic, "--reason", "test");
    succeed("groups", "skip-head", "only-" + topic, "--reason", "test");
    assertThat(run(remove).exitCode()).isEqualTo(65);
    succeed("dead-letters", "list")
        .lines()
        .skip(1)
        .forEach(row ->
            succeed(
                "dead-letters",
                "discard",
                row.split(" ", -1)[0],
                "--topic",
                topic,
                "--reason",
                "test"));
    succeed("pause", "--reason", "test");

    succeed(remove);

    assertThat(succeed("status")).contains(other).doesNotContain(topic);
    assertThat(new ConsumerOperations(database.jdbi()).names()).hasSize(1);
    assertThat(run("topics", "remove", other, "--reason", "test").stderr())
        .contains("the only topic");

    new TopicRegistration(names, topic, List.of(topic, other)).register(database.jdbi());
    assertThat(database.jdbi().withHandle(names::topics)).isEqualTo(before);
  }

  private List<String> parked() {
    return query(
        "select topic || ' ' || name from message_group where state = 'parked' order by 1");
  }

  private List<String> query(String sql) {
    return TestDatabases.query(database.jdbi(), sql);
  }

  private String succeed(String... command) {
    ProgramResult result = run(command);
    assertThat(result.exitCode()).as(result.stdout() + result.stderr()).isZero();
    return result.stdout();
  }

  private ProgramResult run(String... command) {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("--db", url, "--group", "shop"));
    return InProcessCommands.worker(arguments);
  }
}
