package dev.lanekeeper.worker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.alibaba.druid.pool.DruidDataSource;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SessionMark;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.engine.ConsumerHealth;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.LanekeeperException;
import dev.lanekeeper.engine.LanekeeperException.Category;
import dev.lanekeeper.engine.Operations;
import dev.lanekeeper.engine.internal.runtime.ApplicationHost;
import dev.lanekeeper.program.database.DatabaseOptions;
import dev.lanekeeper.program.settings.SettingOptions;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.worker.cli.WorkerCommand;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class EngineBuilderTest {
  private static final MessageHandler HANDLER = (_, _) -> Optional.empty();

  /** Has no URL, so every connection fails. */
  private final Lanekeeper.Builder builder = Lanekeeper.builder(new JdbcDataSource());

  @Test
  void allProblemsAreReportedInTheUsersSpelling() {
    builder
        .settingNames(name -> "shop." + name)
        .set("maxHeld", 0)
        .set("concurency", 2)
        .consumer(
            "a b",
            "points",
            consumer ->
                consumer
                    .set("dedup-key", "nonsense", "@Listener.dedupKey")
                    .set("id-retention", Duration.ofHours(1), "ID_RETENTION"))
        .consumer("shop", "points", consumer -> consumer.handler(HANDLER).set("mode", "poll"))
        .consumer("shop", "points", consumer -> consumer.handler(HANDLER));
    assertThat(failure(Category.CONFIGURATION, builder::build))
        .contains(
            "shop.maxHeld has to be at least 1",
            "the topic has to be",
            "@Listener.dedupKey",
            "ID_RETENTION 1 h is shorter than shop.redelivery-horizon",
            "shop.mode: 'poll' is not one of simple, push, pull",
            "has no handler",
            "has two consumers")
        .containsOnlyOnce("unknown setting shop.concurency; did you mean 'concurrency'?")
        .doesNotContain("--");
  }

  @Test
  void removedSettingIsRefusedWithItsSuccessor() {
    builder
        .settingNames(name -> "shop." + name)
        .set("adminEndpoint", "localhost:9876")
        .set("watchdog", "45s");

    assertThat(failure(Category.CONFIGURATION, builder::build))
        .contains(
            "shop.adminEndpoint; it was removed, use shop.name-server",
            "shop.watchdog; it was removed, and nothing replaces it");
  }

  @Test
  void valueThatLooksLikeASettingIsQuotedAsItIs() {
    builder
        .settingNames(name -> "shop." + name)
        .set("mode", "--tags {tags} %s; check --name-server");

    assertThat(failure(Category.CONFIGURATION, builder::build))
        .startsWith("shop.mode: '--tags {tags} %s; check --name-server' is not one of");
  }

  @ParameterizedTest
  @CsvSource({
    "receive-batch, 2, receive-batch 2 contradicts one-at-a-time",
    "concurrency, 16, concurrency 16 contradicts one-at-a-time",
    "messages-per-transaction, 32, messages-per-transaction 32 contradicts one-at-a-time",
    "defer-after, 50ms, defer-after 50ms contradicts one-at-a-time",
    "mode, pull, one-at-a-time needs mode simple or push"
  })
  void strictModeRefusesASettingThatContradictsIt(String name, String value, String error) {
    builder
        .set("one-at-a-time", true)
        .consumer("shop", "points", consumer -> consumer.handler(HANDLER).set(name, value));

    assertThat(failure(Category.CONFIGURATION, builder::build)).contains(error);
  }

  @Test
  void strictModeRefusesAConsumerGroupWithTwoTopics() {
    builder
        .consumer(
            "shop", "points", consumer -> consumer.handler(HANDLER).set("one-at-a-time", true))
        .consumer("refunds", "points", consumer -> consumer.handler(HANDLER));

    assertThat(failure(Category.CONFIGURATION, builder::build))
        .startsWith("one-at-a-time needs one topic in consumer group points");
  }

  @Test
  void strictModeOfTheWholeEngineRefusesASecondConsumer() {
    builder.set("one-at-a-time", true).consumer("shop", "points", it -> it.handler(HANDLER));
    builder.build().close();

    builder.consumer("shop", "mail", consumer -> consumer.handler(HANDLER));

    assertThat(failure(Category.CONFIGURATION, builder::build))
        .containsOnlyOnce("one-at-a-time needs one consumer");
  }

  @Test
  void rangesOfTheRelayAreReportedInTheUsersSpelling() {
    builder.settingNames(name -> "shop." + name).relay().set("relay-batch", 0);

    assertThat(failure(Category.CONFIGURATION, builder::build))
        .isEqualTo("shop.relay-batch has to be from 1 to 10000");
  }

  @Test
  void topicsOfAConsumerGroupAllPullOrNone() {
    builder
        .set("name-server", "127.0.0.1:9876")
        .consumer("orders", "shop", consumer -> consumer.handler(HANDLER))
        .consumer("bills", "shop", consumer -> consumer.handler(HANDLER).set("mode", "pull"));

    assertThat(failure(Category.CONFIGURATION, builder::build)).contains("use it for all or none");
  }

  @Test
  void buildingNeedsNeitherDatabaseNorBroker() {
    try (Lanekeeper keeper =
        builder.consumer("shop", "points", consumer -> consumer.handler(HANDLER)).build()) {
      assertThat(keeper.consumer("points").health().state())
          .isEqualTo(ConsumerHealth.State.STOPPED);
      assertThat(failure(Category.CONFIGURATION, keeper::start)).contains("no broker");
      assertThat(failure(Category.UNAVAILABLE, keeper::migrate)).contains("no connection");
    }
  }

  @Test
  void tablesAreCreatedOnceAndActionsWorkWithoutAStart() {
    try (ApplicationPool pool =
            ApplicationPool.open(
                ApplicationPool.Kind.HIKARI_WITHOUT_AUTO_COMMIT,
                TestDatabases.newUrl(DatabaseProduct.H2),
                2);
        Lanekeeper keeper =
            Lanekeeper.builder(pool.dataSource())
                .consumer("shop", "points", consumer -> consumer.handler(HANDLER))
                .build()) {
      assertThat(keeper.migrate()).isPositive();
      assertThat(keeper.migrate()).isZero();
      Operations operations = keeper.consumer("points").operations("ann", "test");
      operations.pauseGroup("a");
      assertThat(failure(Category.NOT_POSSIBLE, () -> operations.skipHead("a", "1")))
          .contains("is paused");
      operations.resumeGroup("a");
      assertThat(failure(Category.NOT_POSSIBLE, () -> operations.resumeGroup("a")))
          .contains("is open");
    }
  }

  @Test
  void exhaustedDruidPoolIsNeitherAnAttemptNorAnOutage() {
    try (DruidDataSource pool = new DruidDataSource()) {
      pool.setUrl(TestDatabases.newUrl(DatabaseProduct.H2) + ";MODE=PostgreSQL");
      pool.setInitialSize(1);
      pool.setMaxActive(1);
      pool.setMaxWait(50);
      SqlDatabase database =
          new ApplicationHost(pool).database(new ConsumerSettings(Map.of()), SessionMark.random());
      Throwable failure = database.jdbi().withHandle(_ -> catchThrowable(database.jdbi()::open));
      assertThat(database.poolSize()).isOne();
      assertThat(new FailureClassifier().classify(failure))
          .isEqualTo(FailureClassifier.Kind.ENVIRONMENT);
      assertThat(new FailureClassifier().isOutage(failure)).isFalse();
    }
  }

  @Test
  void noOptionRepeatsTheDefaultOfASetting() {
    CommandLine worker = WorkerCommand.commandLine((_, _) -> Optional.empty(), "run");
    CommandSpec run = Objects.requireNonNull(worker.getSubcommands().get("run")).getCommandSpec();

    assertThat(run.options())
        .filteredOn(option -> CoreSettings.named(option.longestName()).isPresent())
        .hasSizeGreaterThan(40)
        .noneMatch(option -> option.userObject() instanceof Field);
  }

  @Test
  void everyOptionIsASettingWithTheSameDefault() {
    CommandSpec run = CommandSpec.create();
    Stream.of(
            new ReceiveOptions(),
            new ProcessOptions(),
            SettingOptions.mixin(CoreSettings.storage()),
            new LifecycleOptions(),
            new DatabaseOptions())
        .forEach(options ->
            run.addMixin(options.getClass().getName(), CommandSpec.forAnnotatedObject(options)));
    Map<String, Optional<String>> options = new TreeMap<>();
    run.options()
        .forEach(option ->
            options.put(
                option.longestName().substring(2), Optional.ofNullable(option.defaultValue())));
    options
        .keySet()
        .removeAll(
            Set.of(
                "topic",
                "group",
                "db",
                "db-user",
                "db-sessions",
                "http-host",
                "http-port",
                "until-idle"));
    options.replace("concurrency", Optional.empty());
    options.replace("one-at-a-time", Optional.of("false"));
    options.replace("purge", Optional.of("true"));
    options.replace("session-time-zone", Optional.of("keep"));
    assertThat(Lanekeeper.settings()).containsAllEntriesOf(options);
  }

  @Test
  void h2InAnotherModeIsRefused() {
    JdbcDataSource plain = new JdbcDataSource();
    plain.setURL("jdbc:h2:mem:");
    assertThat(failure(Category.CONFIGURATION, Lanekeeper.builder(plain).build()::migrate))
        .contains("add ;MODE=PostgreSQL");
  }

  private static String failure(Category category, ThrowingCallable call) {
    LanekeeperException failure = catchThrowableOfType(LanekeeperException.class, call);
    assertThat(failure.category()).isEqualTo(category);
    return String.valueOf(failure.getMessage());
  }
}
