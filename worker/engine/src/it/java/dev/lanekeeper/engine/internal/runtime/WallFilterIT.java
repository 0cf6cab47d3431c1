package dev.lanekeeper.engine.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alibaba.druid.pool.DruidDataSource;
import com.alibaba.druid.wall.WallFilter;
import com.alibaba.druid.wall.WallProvider;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.retention.Purge;
import dev.lanekeeper.core.store.retention.Retention;
import dev.lanekeeper.engine.ConsumerHealth;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.LanekeeperException;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.ClosedPort;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.PoolTransactions;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.ProductClasses;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.testing.TestParts;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The library on a Druid pool with the default settings of the filters stat and wall. */
class WallFilterIT {
  /** Matches the constants that are statements, except templates. */
  private static final Pattern STATEMENT =
      Pattern.compile(
          "(?s)(?!.*%(\\d\\$)?[sdb]\\b)(select\\s.*\\sfrom|insert|update|delete|with)\\s.*");

  private static final String INSERT_EXPIRED_ROWS =
      """
      insert into inbox
        (consumer_group, source, event_id, topic, message_group, fingerprint, fate, attempts,
         received_at, settled_at, message_id, delivery_attempt)
      values ('points', 'test', '1', 'shop', 'A', '', 'applied', 1, '2025-01-01', '2025-01-01', '1', 1),
             ('points', 'test', '2', 'shop', 'A', '', 'applied', 1, '2025-01-01', '2025-01-01', '2', 1)
      """;

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void migrationsStartAndStatementsPassTheFilter(DatabaseProduct product) throws Exception {
    try (ClosedPort broker = new ClosedPort();
        ApplicationPool pool = open(product);
        Lanekeeper keeper = engine(pool, broker)) {
      keeper.migrate();
      keeper.start();

      assertThat(keeper.consumer("points").health().state())
          .isEqualTo(ConsumerHealth.State.STARTING);
      SqlDatabase database = ((EngineConsumer) keeper.consumer("points")).database();
      assertThat(TestDatabases.query(database.reading(), "select event_id from inbox")).isEmpty();
      assertThat(TestDatabases.query(database.reading(), "select name from message_group"))
          .isEmpty();
      assertThat(wall(pool).getProvider().getViolationCount()).isZero();
      assertThat(refusedConstants(database, wall(pool).getProvider())).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void refusedStatementStopsTheStartWithItsOwnError(DatabaseProduct product) throws Exception {
    try (ClosedPort broker = new ClosedPort();
        ApplicationPool pool = open(product);
        Lanekeeper keeper = engine(pool, broker)) {
      keeper.migrate();
      wall(pool).getConfig().setInsertAllow(false);
      wall(pool).getProvider().clearCache();

      assertThatThrownBy(keeper::start)
          .isInstanceOfSatisfying(
              LanekeeperException.class,
              failure ->
                  assertThat(failure.category())
                      .isEqualTo(LanekeeperException.Category.CONFIGURATION))
          .hasMessageContaining("sql injection violation");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void statementsOfBatchesPassTheFilter(DatabaseProduct product) {
    try (ProcessingFixture fixture =
        new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE)) {
      PoolTransactions.borrow(fixture, ApplicationPool.Kind.DRUID_WITH_WALL, true);

      assertThat(
              fixture.applyTogether(
                  List.of(Messages.sequenced("A", 1), Messages.sequenced("B", 1))))
          .isTrue();
      assertThat(fixture.applyTogether(List.of(Messages.sequenced("A", 2), Messages.last("B", 2))))
          .isTrue();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void purgePassesTheFilter(DatabaseProduct product) throws Exception {
    try (ClosedPort broker = new ClosedPort();
        ApplicationPool pool = open(product);
        Lanekeeper keeper = engine(pool, broker)) {
      keeper.migrate();
      SqlDatabase database = ((EngineConsumer) keeper.consumer("points")).database();
      database.jdbi().useHandle(handle -> handle.execute(INSERT_EXPIRED_ROWS));
      Purge purge =
          new Purge(
              database.jdbi(),
              "points",
              "test",
              new Retention(Duration.ZERO, Duration.ZERO, Optional.empty(), Optional.empty()),
              TestParts.SERIAL,
              System::nanoTime);

      assertThat(purge.next().inboxRows()).isEqualTo(2);
      assertThat(purge.next().isEmpty()).isTrue();
      assertThat(wall(pool).getProvider().getViolationCount()).isZero();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void repeatedSetUpOfAHandlerPassesTheFilter(DatabaseProduct product, @TempDir Path folder)
      throws Exception {
    MessageHandler shop = new Shop(List.of("create table if not exists sales (id int)"));
    try (ApplicationPool pool =
            ApplicationPool.open(
                ApplicationPool.Kind.DRUID_WITH_WALL,
                TestDatabases.newMigratedUrl(product, folder),
                4);
        Lanekeeper keeper =
            Lanekeeper.builder(pool.dataSource())
                .consumer("shop", "shop", it -> it.handler(shop))
                .build()) {
      EngineConsumer consumer = (EngineConsumer) keeper.consumer("shop");
      consumer.setUpHandler();
      consumer.setUpHandler();
      assertThat(wall(pool).getProvider().getViolationCount()).isZero();
    }
  }

  @Test
  void setUpGivesWayInADeadlockAndRetriesAlthoughTheFilterRefusesToLockATable(@TempDir Path folder)
      throws Exception {
    String url = TestDatabases.newMigratedUrl(DatabaseProduct.POSTGRESQL, folder);
    MessageHandler shop =
        new Shop(List.of("truncate table stock", "alter table sales add column note text"));
    try (ApplicationPool pool = ApplicationPool.open(ApplicationPool.Kind.DRUID_WITH_WALL, url, 4);
        Lanekeeper keeper =
            Lanekeeper.builder(pool.dataSource())
                .set("lock-timeout", "20s")
                .consumer("shop", "shop", it -> it.handler(shop))
                .build();
        Handle writer = Jdbi.open(url)) {
      writer.execute("create table sales (id int)");
      writer.execute("create table stock (id int)");
      writer.execute("set deadlock_timeout = '1min'");
      writer.begin().execute("insert into sales values (1)");
      EngineConsumer consumer = (EngineConsumer) keeper.consumer("shop");
      var start =
          CompletableFuture.runAsync(consumer::setUpHandler, task -> new Thread(task).start());
      String waiting =
          "select count(*) from pg_locks where relation = to_regclass('sales') and not granted";
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> writer.select(waiting).mapTo(Integer.class).one() > 0);
      writer.execute("insert into stock values (1)");
      writer.commit();

      assertThat(start).succeedsWithin(Duration.ofMinutes(1));
      assertThat(wall(pool).getProvider().getViolationCount())
          .as("only the lock is refused")
          .isOne();
    }
  }

  @Test
  void secondDatabaseOfMariaDbIsAnOpenDecision() throws Exception {
    try (ApplicationPool pool = open(DatabaseProduct.MARIADB);
        Lanekeeper keeper =
            Lanekeeper.builder(pool.dataSource())
                .set("schema", "second")
                .localDelivery(true)
                .relay()
                .build()) {
      assertThatThrownBy(keeper::start)
          .hasMessageEndingWith("builder.set(\"backed-up-together\", \"true\")");
    }
  }

  private record Shop(List<String> setUpStatements) implements MessageHandler {
    @Override
    public Optional<String> handle(Message message, Handle handle) {
      return Optional.empty();
    }
  }

  private static ApplicationPool open(DatabaseProduct product) {
    return ApplicationPool.open(
        ApplicationPool.Kind.DRUID_WITH_WALL, TestDatabases.newUrl(product), 4);
  }

  private static Lanekeeper engine(ApplicationPool pool, ClosedPort broker) {
    return Lanekeeper.builder(pool.dataSource())
        .broker(
            ClientConfiguration.newBuilder()
                .setEndpoints(broker.address())
                .enableSsl(false)
                .build())
        .connectInBackground(true)
        .transactions(new PoolTransactions(pool.dataSource()))
        .set("schema", "wall_" + UUID.randomUUID().toString().substring(0, 8))
        .set("backed-up-together", true)
        .set("session-time-zone", "+08:00")
        .consumer("shop", "points", points -> points.handler((_, _) -> Optional.empty()))
        .build();
  }

  private static WallFilter wall(ApplicationPool pool) {
    return (WallFilter) ((DruidDataSource) pool.dataSource()).getProxyFilters().get(1);
  }

  /** Returns the filter's objections to the engine's constants, by the name of the constant. */
  private static Map<String, String> refusedConstants(SqlDatabase database, WallProvider wall)
      throws IllegalAccessException {
    String otherDialects =
        database.product() == DatabaseProduct.MARIADB ? "(H2|Postgres).*" : "(H2|MariaDb).*";
    Map<String, String> refused = new TreeMap<>();
    for (JavaClass type :
        new ClassFileImporter()
            .withImportOption(new ProductClasses())
            .withImportOption(
                location -> location.matches(Pattern.compile(".*(common|core|outbox|engine).*")))
            .importPackages("dev.lanekeeper")) {
      for (Field field : type.reflect().getDeclaredFields()) {
        if (Modifier.isStatic(field.getModifiers())
            && field.getType() == String.class
            && !type.getSimpleName().matches(otherDialects)
            // The time zone is not checked on an application's pool.
            && !type.getSimpleName().equals("PostgresServerZone")
            && field.trySetAccessible()
            && field.get(null) instanceof String sql
            && STATEMENT.matcher(sql).matches()) {
          wall
              .check(database.translate(sql).replaceAll("(?<!:):[a-z]\\w*|<\\w+>", "?"))
              .getViolations()
              .stream()
              // Such a constant is only the beginning of a statement.
              .filter(violation -> !violation.getMessage().equals("syntax error: EOF"))
              .forEach(violation -> refused.put(field.toString(), violation.getMessage()));
        }
      }
    }
    return refused;
  }
}
