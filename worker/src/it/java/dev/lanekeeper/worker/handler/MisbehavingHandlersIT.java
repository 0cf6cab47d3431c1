package dev.lanekeeper.worker.handler;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.StepsJar.DUPLICATE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.internal.SettingLookup;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SchemaName;
import dev.lanekeeper.common.jdbc.SessionTimeZone;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseSettings;
import dev.lanekeeper.program.database.SessionSharing;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.PoolTransactions;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.StepsJar;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.testing.TestOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Handlers from a jar misbehave at random. In their own table, each message is applied completely
 * and once, or it is held with a reason. {@code -Dtest.seed} and {@code -Plong} select other cases.
 */
class MisbehavingHandlersIT {
  private static final long SEED = TestOptions.seed(1);
  private static final int ROUNDS = TestOptions.isLong() ? 10 : 1;

  private static final List<String> HARMLESS =
      List.of(
          "savepoint sql " + DUPLICATE,
          "savepoint sql insert into missing values (1)",
          "sql savepoint s\ncatch sql " + DUPLICATE + "\nsql rollback to savepoint s",
          "raw savepoint s\ncatch raw insert into missing values (1)\nraw ROLLBACK TO SAVEPOINT s",
          "sql savepoint left_open",
          "handle update seen set id = id where id = 0",
          "fail-after-commit");

  private static final List<String> HARMFUL =
      List.of(
          "sql " + DUPLICATE,
          "unwrapped " + DUPLICATE,
          "sql insert into missing values (1)",
          "handle begin()",
          "handle commit()",
          "handle rollback()",
          "handle close()",
          "raw commit()",
          "raw rollback()",
          "raw close()",
          "raw setAutoCommit()",
          "unwrapped commit()",
          "unwrapped rollback()",
          "unwrapped close()",
          "unwrapped setAutoCommit()",
          "sql commit",
          "sql rollback",
          "sql end",
          "sql abort",
          "raw /* */ ROLLBACK WORK",
          "sql rollback and chain",
          "sql set autocommit = 1",
          "raw /*! commit */",
          "unwrapped commit and chain",
          "unwrapped start transaction",
          "unwrapped drop table if exists missing",
          "sql call rolls_back()",
          "sql call commits()",
          "sql call starts_and_fails()",
          "interrupt",
          "throw",
          "error",
          "overflow");

  private final Random random = new Random(SEED);

  @TempDir Path folder = Path.of("");

  @ParameterizedTest(name = "{0}, own schema: {1}")
  @CsvSource({"H2,false", "POSTGRESQL,false", "POSTGRESQL,true", "MARIADB,false", "MARIADB,true"})
  void eachMessageIsAppliedOnceOrHeld(DatabaseProduct product, boolean ownSchema) throws Exception {
    check(product, ownSchema, _ -> {});
  }

  /** Each pool has one connection, so a leak would stop the next message. */
  @ParameterizedTest(name = "{0}, {1}, provided transactions: {2}")
  @CsvSource({
    "POSTGRESQL,HIKARI_WITHOUT_AUTO_COMMIT,false",
    "MARIADB,DRUID,false",
    "POSTGRESQL,DRUID,true",
    "MARIADB,HIKARI,true"
  })
  void eachMessageIsAppliedOnceOrHeldOnAnApplicationsPool(
      DatabaseProduct product, ApplicationPool.Kind pool, boolean provided) throws Exception {
    check(product, false, worker -> PoolTransactions.borrow(worker, pool, provided));
  }

  private void check(DatabaseProduct product, boolean ownSchema, Consumer<ProcessingFixture> setUp)
      throws Exception {
    String url = TestDatabases.newUrl(product);
    try (Handlers handlers =
            new Handlers(
                List.of(),
                List.of(StepsJar.build(folder)),
                List.of("steps"),
                HandlerResources.detached(SettingLookup.of(Map.of())));
        Database application = Database.open(TestDatabases.settings(url));
        ProcessingFixture worker = worker(product, url, ownSchema)) {
      StepsJar.createTables(product, application.jdbi());
      setUp.accept(worker);
      worker.useEffectHandler((EffectHandler) handlers.handler(), OnUnknownEffect.AUTO);
      for (int i = 0; i < 2 * ROUNDS * HARMFUL.size(); i++) {
        boolean shared = i % 2 == 1;
        List<RawMessage> batch =
            List.of(
                message("a" + i, "before", pick(HARMLESS) + "\nfinish"),
                message("a" + i, "bad", misbehave(HARMFUL.get(i / 2 % HARMFUL.size()))),
                message("a" + i, "after", "finish"),
                message("b" + i, "neighbour", "finish\n" + pick(HARMLESS)));
        if (!shared || !applyTogether(worker, batch)) {
          batch.forEach(worker::processWithRetries);
        }
        assertAppliedOrHeld(application, worker, batch, shared);
      }
    }
  }

  /**
   * Returns a worker with one connection, so that each message gets the session of the last one.
   */
  private static ProcessingFixture worker(DatabaseProduct product, String url, boolean ownSchema) {
    Duration timeout = Duration.ofSeconds(30);
    Optional<SchemaName> schema = Optional.of(new SchemaName("misbehaving")).filter(_ -> ownSchema);
    DatabaseSettings settings =
        new DatabaseSettings(
            url,
            schema,
            Optional.empty(),
            Optional::empty,
            1,
            timeout,
            timeout,
            timeout,
            SessionTimeZone.DEFAULT,
            SessionSharing.AUTO);
    try (Database database =
        Database.open(
            new DatabaseSettings(
                url,
                schema,
                Optional.empty(),
                Optional::empty,
                3,
                timeout,
                timeout,
                timeout,
                SessionTimeZone.DEFAULT,
                SessionSharing.AUTO))) {
      new Schema(database).migrate();
    }
    ProcessingFixture worker = new ProcessingFixture(product, settings);
    new Schema(worker.database()).requireCurrent();
    return worker;
  }

  private String misbehave(String step) {
    List<String> steps = new ArrayList<>(List.of("finish", vary(step)));
    if (random.nextBoolean()) {
      steps.add(random.nextBoolean() ? pick(HARMLESS) : vary("throw"));
    }
    Collections.shuffle(steps, random);
    return String.join("\n", steps);
  }

  private String vary(String step) {
    return pick(List.of("", "", "first-attempt ")) + pick(List.of("", "catch ")) + step;
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static RawMessage message(String group, String id, String steps) {
    return Messages.with(unsequenced(group, id, steps), "CE_contenttype", "text/plain");
  }

  private static boolean applyTogether(ProcessingFixture worker, List<RawMessage> batch) {
    return worker.applyTogether(batch);
  }

  private static void assertAppliedOrHeld(
      Database application, ProcessingFixture worker, List<RawMessage> batch, boolean shared) {
    Set<String> blockedGroups = new HashSet<>();
    for (RawMessage message : batch) {
      String id = requireNonNull(message.properties().get("CE_id"));
      String where = " where message_group = '" + message.messageGroup() + "' and ";
      String description =
          "seed %d, shared %b, message %s next to:%n%s"
              .formatted(SEED, shared, id, new String(batch.get(1).body(), UTF_8));
      List<String> parts =
          TestDatabases.query(
              application.reading(), "select part from done" + where + "id = '" + id + "'");
      List<String> fates =
          worker.query("select fate from inbox" + where + "event_id = '" + id + "'");
      List<String> reasons =
          worker.query("select why from held_message" + where + "event_id = '" + id + "'");
      if (reasons.isEmpty()) {
        assertThat(parts).as(description).containsExactlyInAnyOrder("1", "2");
        assertThat(fates).as(description).containsExactly("applied");
        assertThat(blockedGroups).as(description).doesNotContain(message.messageGroup());
        continue;
      }
      blockedGroups.add(message.messageGroup());
      assertThat(fates).as(description).isEmpty();
      if (reasons.equals(List.of("partly applied"))) {
        assertThat(parts).as(description).doesNotHaveDuplicates();
        assertThat(shared || id.equals("bad")).as(description).isTrue();
      } else {
        assertThat(parts).as(description).isEmpty();
        assertThat(id + " " + reasons).as(description).isIn("bad [attempts]", "after [behind]");
      }
    }
  }
}
