package dev.lanekeeper.engine.internal.runtime.setup;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HandlerSetUpTest {
  private static final String CREATE = "create table if not exists sales (id int primary key)";

  private record Shop(List<String> setUpStatements) implements MessageHandler {
    @Override
    public Optional<String> handle(Message message, Handle handle) {
      return Optional.empty();
    }
  }

  @ParameterizedTest
  @EachDatabase
  void statementsRunAtEachStartAndAWrongOneIsNamed(DatabaseProduct product) {
    try (Database database = TestDatabases.create(product)) {
      setUp(database, CREATE);
      setUp(database, CREATE, "insert into sales values (7)");
      assertThat(TestDatabases.query(database.reading(), "select id from sales"))
          .containsExactly("7");
      assertThatThrownBy(() -> setUp(database, "create tabel x"))
          .isInstanceOfSatisfying(
              ProgramException.class,
              failure -> assertThat(failure.category()).isEqualTo(ErrorCategory.CONFIGURATION))
          .hasMessageContaining("create tabel x");
    }
  }

  @Test
  void twoWorkersMayCreateATableAtOnce() {
    try (Database database = TestDatabases.create(DatabaseProduct.POSTGRESQL);
        Handle first = database.jdbi().open()) {
      first.begin().execute(CREATE);
      var second = inNewThread(() -> setUp(database, CREATE));
      await().until(() -> waitingSessions(database) > 0);
      first.commit();
      assertThat(second).succeedsWithin(Duration.ofMinutes(1));
    }
  }

  @Test
  void workerStartsIfAnotherBuildsItsIndexForLongerThanTheLockTimeout(@TempDir Path folder) {
    String index = "create index if not exists by_id on sales (id)";
    String waitingSince =
        "select xact_start from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";
    String url = TestDatabases.newMigratedUrl(DatabaseProduct.POSTGRESQL, folder);
    try (Database database = Database.open(TestDatabases.withOptions(url, "--lock-timeout", "2s"));
        Handle first = Jdbi.open(url)) {
      first.execute(CREATE);
      first.begin().execute(index);

      var second = inNewThread(() -> setUp(database, index));
      Set<String> attempts = new HashSet<>();
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> {
            attempts.addAll(TestDatabases.query(database.reading(), waitingSince));
            return attempts.size() > 1;
          });
      first.commit();

      assertThat(second).succeedsWithin(Duration.ofMinutes(1));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"55P03,55P03,23505", "23505,55P03,55P03"})
  void timeoutsAndOtherFailuresAreCountedApart(String states) {
    try (Database database = TestDatabases.create(DatabaseProduct.POSTGRESQL)) {
      setUp(database, "create sequence tries");

      setUp(
          database,
          """
          do $$
          declare state text := (cast('{%s}' as text[]))[nextval('tries')];
          begin if state is not null then raise using errcode = state; end if; end $$
          """
              .formatted(states));

      assertThat(TestDatabases.query(database.reading(), "select last_value from tries"))
          .containsExactly("4");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void dumpLeavesTheSettingsOfThePoolAlone(boolean isOneStatement) {
    String dump =
        """
        SET statement_timeout = 0;
        SET lock_timeout = 0;
        SET idle_in_transaction_session_timeout = 0;
        SELECT pg_catalog.set_config('search_path', '', false);
        CREATE TABLE IF NOT EXISTS public.sale (n serial primary key, id text, g text, note text);
        """;
    String[] statements =
        isOneStatement ? new String[] {dump} : dump.lines().toArray(String[]::new);
    String settings =
        """
        select concat_ws(' ', current_setting('statement_timeout'), current_setting('lock_timeout'),
               current_setting('idle_in_transaction_session_timeout'), current_setting('search_path'))
        """;
    try (Database database = TestDatabases.create(DatabaseProduct.POSTGRESQL)) {
      Set<String> usual = onEachConnection(database, settings);

      setUp(database, statements);
      setUp(database, statements);

      assertThat(onEachConnection(database, settings)).isEqualTo(usual);
      assertThat(TestDatabases.query(database.reading(), "select id from sale")).isEmpty();
    }
  }

  @ParameterizedTest
  @EachDatabase
  void sessionSettingLastsUntilTheSetUpEndsEvenIfThatFails(DatabaseProduct product) {
    boolean isPostgres = product == DatabaseProduct.POSTGRESQL;
    String set = isPostgres ? "set shop.tenant = 7" : "set @tenant = 7";
    String tenant = isPostgres ? "cast(current_setting('shop.tenant', true) as int)" : "@tenant";
    try (Database database = TestDatabases.create(product)) {
      assertThatThrownBy(() ->
              setUp(
                  database,
                  set,
                  CREATE,
                  "insert into sales values (" + tenant + ")",
                  "create tabel x"))
          .hasMessageContaining("create tabel x");

      assertThat(TestDatabases.query(database.reading(), "select id from sales"))
          .containsExactly("7");
      assertThat(onEachConnection(database, "select coalesce(" + tenant + ", 0)"))
          .containsExactly("0");
    }
  }

  @ParameterizedTest
  @EachDatabase
  void setUpHasTheLockTimeoutInASharedSession(DatabaseProduct product, @TempDir Path folder) {
    String seconds =
        switch (product) {
          case POSTGRESQL ->
              "extract(second from cast(current_setting('lock_timeout') as interval))";
          case MARIADB -> "@@innodb_lock_wait_timeout";
          case H2 -> "lock_timeout() / 1000";
        };
    String url = TestDatabases.newMigratedUrl(product, folder);
    try (Database database =
        Database.open(
            TestDatabases.withOptions(url, "--db-sessions=shared", "--lock-timeout=7s"))) {
      setUp(database, CREATE, "insert into sales values (" + seconds + ")");

      assertThat(TestDatabases.query(database.reading(), "select id from sales"))
          .containsExactly("7");
    }
  }

  @Test
  void stepIsRepeatedOnAnotherConnectionIfItsOwnIsLost() {
    try (Database database = TestDatabases.create(DatabaseProduct.POSTGRESQL)) {
      setUp(
          database,
          "create sequence tries",
          "select case when nextval('tries') = 1 then pg_terminate_backend(pg_backend_pid()) end");

      assertThat(TestDatabases.query(database.reading(), "select last_value from tries"))
          .containsExactly("2");
    }
  }

  /** Returns the distinct results of a query on all connections of the pool. */
  private static Set<String> onEachConnection(Database database, String query) {
    List<Handle> handles =
        Stream.generate(database.reading()::open).limit(database.poolSize()).toList();
    try {
      return handles.stream()
          .map(handle -> handle.select(query).mapTo(String.class).one())
          .collect(Collectors.toSet());
    } finally {
      handles.forEach(Handle::close);
    }
  }

  @ParameterizedTest
  @EachDatabase
  void tableWithOneOfOurNamesIsRefused(DatabaseProduct product) {
    try (Database database = TestDatabases.create(product)) {
      assertThatThrownBy(() -> setUp(database, "CREATE TABLE IF NOT EXISTS\n inbox(notice int)"))
          .hasMessageContainingAll("table inbox", "rename");
      setUp(database, "/* create table inbox */ create table inbox_notice (id int)");
    }
  }

  @Test
  void ourNamesAreFreeInAnotherSchema() {
    try (Database database =
        inSchema(TestDatabases.newUrl(DatabaseProduct.POSTGRESQL), "lanekeeper")) {
      setUp(
          database,
          "create table if not exists inbox (notice int)",
          "insert into inbox values (7)");
      assertThat(TestDatabases.query(database.reading(), "select notice from public.inbox"))
          .containsExactly("7");
      assertThatThrownBy(
              () -> setUp(database, "create table if not exists lanekeeper.inbox (notice int)"))
          .hasMessageContaining("rename");
    }
  }

  @Test
  void schemaThatIsNamedLikeTheUserDoesNotSplitATable() {
    String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    Jdbi.create(url).useHandle(handle -> handle.execute(CREATE));
    try (Database database = inSchema(url, "postgres")) {
      setUp(
          database,
          "drop view if exists old",
          CREATE,
          "insert into sales values (7)",
          "create table fresh (id int)");

      assertThat(TestDatabases.query(database.reading(), "select id from postgres.fresh"))
          .isEmpty();
      assertThat(TestDatabases.query(database.reading(), "select id from public.sales"))
          .containsExactly("7");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void existingIndexTakesNoLock(boolean isFinished) {
    String index = "create index if not exists by_id on sales (id)";
    try (Database database = TestDatabases.create(DatabaseProduct.POSTGRESQL)) {
      database.jdbi().useHandle(handle -> List.of(CREATE, index).forEach(handle::execute));
      database
          .jdbi()
          .useHandle(handle ->
              handle.execute(
                  "update pg_index set indisvalid = ? where indexrelid = to_regclass('by_id')",
                  isFinished));
      assertRunsBesideAWriter(database, CREATE, index);
    }
  }

  @ParameterizedTest
  @EachDatabase
  void repeatedStatementDoesNotWaitAndANewOneStillRuns(DatabaseProduct product) {
    assumeThat(product).as("H2 runs one transaction at a time").isNotEqualTo(DatabaseProduct.H2);
    String alter = "alter table sales alter column id set default 1";
    try (Database database = TestDatabases.create(product)) {
      setUp(database, CREATE, alter);
      assertRunsBesideAWriter(database, CREATE, alter, "insert into sales values (7)");
      assertThat(TestDatabases.query(database.reading(), "select id from sales order by id"))
          .containsExactly("1", "7");
    }
  }

  @Test
  void removalIsLeftOutTogetherWithItsReplacement() {
    String[] statements = {
      CREATE, "drop index if exists by_id", "create index by_id on sales (id)"
    };
    try (Database database = TestDatabases.create(DatabaseProduct.POSTGRESQL)) {
      setUp(database, statements);
      assertRunsBesideAWriter(database, statements);
    }
  }

  @Test
  void saleDuringAStartDoesNotMissTheTriggerThatIsReplaced() {
    String function =
        "create or replace function book() returns trigger language plpgsql as 'begin insert into booking values (new.id); return new; end'";
    String trigger =
        "create trigger book after insert on sales for each row execute function book()";
    try (Database database = TestDatabases.create(DatabaseProduct.POSTGRESQL);
        Handle latch = database.jdbi().open()) {
      setUp(database, CREATE, "create table booking (id int)", function, trigger);
      latch.begin().execute("select pg_advisory_xact_lock(7)");
      var start =
          inNewThread(() ->
              setUp(
                  database,
                  "drop trigger book on sales",
                  "select pg_advisory_xact_lock(7)",
                  trigger));
      await().until(() -> waitingSessions(database) == 1);
      var sale =
          inNewThread(() ->
              database.jdbi().useHandle(handle -> handle.execute("insert into sales values (1)")));
      await().until(() -> sale.isDone() || waitingSessions(database) == 2);
      latch.commit();

      assertThat(CompletableFuture.allOf(start, sale)).succeedsWithin(Duration.ofMinutes(1));
      assertThat(TestDatabases.query(database.reading(), "select id from booking"))
          .containsExactly("1");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "drop trigger if exists old on sales|drop trigger if exists old on stock",
        "alter table sales drop if exists old|alter table if exists public.stock drop if exists old",
        "truncate sales|drop index by_id|create index by_id on stock (id)"
      })
  void startSucceedsAndEndsNoWriterThatLocksInTheOppositeOrder(String statements) {
    try (Database database = withTimeForABusyMachine()) {
      setUp(database, CREATE, "create table stock (id int)", "create index by_id on stock (id)");
      for (String table : List.of("sales", "stock")) {
        setUp(
            database,
            "create trigger old before update on "
                + table
                + " for each row execute function suppress_redundant_updates_trigger()");
      }
      AtomicBoolean isSelling = new AtomicBoolean(true);
      var writers = startWriters(3, database, isSelling);
      try {
        setUp(database, statements.split("\\|", -1));
      } finally {
        isSelling.set(false);
      }

      assertThat(writers).succeedsWithin(Duration.ofMinutes(1));
    }
  }

  private static CompletableFuture<?> startWriters(
      int count, Database database, AtomicBoolean isSelling) {
    var writers =
        CompletableFuture.allOf(
            Stream.generate(() -> inNewThread(() -> sell(database, isSelling)))
                .limit(count)
                .toArray(CompletableFuture<?>[]::new));
    await()
        .until(() ->
            TestDatabases.query(database.reading(), "select id from sales").size() > 2 * count);
    return writers;
  }

  private static void sell(Database database, AtomicBoolean isSelling) {
    while (isSelling.get()) {
      database
          .jdbi()
          .useTransaction(sale -> {
            sale.execute("insert into stock values (1)");
            sale.execute("select pg_sleep(random() / 50)");
            sale.execute("insert into sales values (txid_current())");
          });
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "alter table sales add note text",
        "alter table sales drop if exists old|alter table sales add note text|alter table stock add note text"
      })
  void newStepOutwaitsLongTransactionsThatAlwaysOverlap(String statements, @TempDir Path folder) {
    String url =
        TestDatabases.newMigratedUrl(DatabaseProduct.POSTGRESQL, folder)
            + "&options=-c%20deadlock_timeout=50ms";
    try (Database database = Database.open(TestDatabases.withOptions(url, "--lock-timeout", "2s"));
        Handle writer = Jdbi.open(url)) {
      setUp(database, CREATE, "create table stock (id int)");
      writer.begin().execute("insert into stock values (1)");
      writer.execute("insert into sales values (1)");

      var start = inNewThread(() -> setUp(database, statements.split("\\|", -1)));

      awaitLongWait(start, database);
      writer.commit();
      assertThat(start).succeedsWithin(Duration.ofMinutes(1));
      assertThat(TestDatabases.query(database.reading(), "select id from sales where note is null"))
          .containsExactly("1");
    }
  }

  @Test
  void newStepOutwaitsUnrelatedLongTransactionsOnTwoTables(@TempDir Path folder) {
    String url =
        TestDatabases.newMigratedUrl(DatabaseProduct.POSTGRESQL, folder)
            + "&options=-c%20deadlock_timeout=50ms";
    try (Database database = Database.open(TestDatabases.withOptions(url, "--lock-timeout", "2s"));
        Handle seller = Jdbi.open(url);
        Handle buyer = Jdbi.open(url)) {
      setUp(database, CREATE, "create table stock (id int)");
      Map<String, Handle> writers = Map.of("sales", seller, "stock", buyer);
      writers.forEach((table, writer) -> writer.begin().execute("delete from " + table));

      var start = inNewThread(() -> setUp(database, "truncate sales", "truncate stock"));
      List<CompletableFuture<?>> nextWrites = new ArrayList<>();
      while (!start.isDone()) {
        for (String table : awaitLongWait(start, database)) {
          Handle writer = requireNonNull(writers.get(table)).commit();
          nextWrites.add(inNewThread(() -> writer.begin().execute("delete from " + table)));
        }
      }

      assertThat(start).succeedsWithin(Duration.ofMinutes(1));
      nextWrites.forEach(CompletableFuture::join);
      writers.values().forEach(Handle::commit);
    }
  }

  @Test
  void newStepSucceedsIfLongWritersLockTwoPairsOfTablesInTheOppositeOrder(@TempDir Path folder) {
    String url = TestDatabases.newMigratedUrl(DatabaseProduct.POSTGRESQL, folder);
    Jdbi application = Jdbi.create(url + "&options=-c%20deadlock_timeout=1min");
    List<String> tables = List.of("sales", "stock", "refunds", "accounts");
    try (Database database =
        Database.open(
            TestDatabases.withOptions(
                url + "&options=-c%20deadlock_timeout=200ms", "--lock-timeout", "2s"))) {
      tables.forEach(table -> setUp(database, "create table " + table + " (id int)"));
      AtomicBoolean isWriting = new AtomicBoolean(true);
      var writers =
          CompletableFuture.allOf(
              inNewThread(() -> writeSlowly(application, "stock", "sales", isWriting)),
              inNewThread(() -> writeSlowly(application, "accounts", "refunds", isWriting)));
      try {
        await()
            .until(() ->
                !TestDatabases.query(database.reading(), "select 1 from sales, refunds").isEmpty());

        setUp(database, tables.stream().map(table -> "truncate " + table).toArray(String[]::new));
      } finally {
        isWriting.set(false);
      }

      assertThat(writers).succeedsWithin(Duration.ofMinutes(1));
    }
  }

  private static void writeSlowly(Jdbi jdbi, String first, String second, AtomicBoolean isWriting) {
    try (Handle writer = jdbi.open()) {
      while (isWriting.get()) {
        writer.execute(
            "do 'begin insert into %s values (1); perform pg_sleep(0.4); insert into %s values (1); end'"
                .formatted(first, second));
      }
    }
  }

  @Test
  void writerSurvivesADeadlockThatBeginsLateInALongWait(@TempDir Path folder) {
    String url = TestDatabases.newMigratedUrl(DatabaseProduct.POSTGRESQL, folder);
    try (Database database =
            Database.open(
                TestDatabases.withOptions(
                    url + "&options=-c%20deadlock_timeout=50ms", "--lock-timeout", "4s"));
        Handle writer = Jdbi.open(url + "&options=-c%20deadlock_timeout=3s")) {
      setUp(database, CREATE, "create table stock (id int)");
      writer.begin().execute("insert into stock values (1)");

      // The second statement hides its table, so that each attempt begins with the other one.
      var start =
          inNewThread(() -> setUp(database, "truncate sales", "do 'begin truncate stock; end'"));
      awaitLongWait(start, database);
      writer.execute("insert into sales values (1)");
      writer.commit();

      assertThat(start).succeedsWithin(Duration.ofMinutes(1));
      assertThat(TestDatabases.query(database.reading(), "select id from stock")).isEmpty();
    }
  }

  @Test
  void fifthDeadlockEndsTheStartSoThatItMayBeTriedAgain() {
    try (Database database = TestDatabases.create(DatabaseProduct.POSTGRESQL)) {
      setUp(database, "create sequence tries");

      assertThatThrownBy(() ->
              setUp(
                  database, "do 'begin perform nextval(''tries''); raise deadlock_detected; end'"))
          .isInstanceOfSatisfying(
              ProgramException.class,
              failure -> assertThat(failure.category()).isEqualTo(ErrorCategory.UNAVAILABLE));
      assertThat(TestDatabases.query(database.reading(), "select last_value from tries"))
          .containsExactly("5");
    }
  }

  @Test
  void stepOutlastsTwoLockTimeouts(@TempDir Path folder) {
    String url = TestDatabases.newMigratedUrl(DatabaseProduct.POSTGRESQL, folder);
    try (Database database = Database.open(TestDatabases.withOptions(url))) {
      setUp(database, "create sequence tries");

      setUp(
          database,
          "do 'begin if nextval(''tries'') <= 2 then raise lock_not_available; end if; end'");

      assertThat(TestDatabases.query(database.reading(), "select last_value from tries"))
          .containsExactly("3");
    }
  }

  @Test
  void writerSurvivesIfItHasWaitedLongerThanTheSetUp() {
    try (Database database = withTimeForABusyMachine();
        Handle writer = database.jdbi().open()) {
      setUp(database, CREATE, "create table stock (id int)");
      writer.begin().execute("insert into stock values (1)");
      String slowOnce = "select pg_sleep(2.5) where not exists (select from sales)";
      var start =
          inNewThread(() ->
              setUp(database, "alter table sales drop if exists old", slowOnce, "truncate stock"));
      await()
          .until(() ->
              !TestDatabases.query(
                      database.reading(),
                      "select pid from pg_stat_activity where datname = current_database() and wait_event = 'PgSleep'")
                  .isEmpty());

      writer.execute("insert into sales values (1)");
      writer.commit();

      assertThat(start).succeedsWithin(Duration.ofMinutes(1));
    }
  }

  @Test
  void newStatementFailsIfItsTableStaysInUse(@TempDir Path folder) {
    String url = TestDatabases.newMigratedUrl(DatabaseProduct.POSTGRESQL, folder);
    try (Database database = Database.open(TestDatabases.withOptions(url, "--lock-timeout", "1s"));
        Handle writer = Jdbi.open(url)) {
      setUp(database, CREATE);
      writer.begin().execute("insert into sales values (1)");

      assertThatThrownBy(() -> setUp(database, "drop table sales"))
          .hasMessageContainingAll("drop table sales", "lock timeout");

      writer.commit();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"table", "view"})
  void repeatIsNotLeftOutAfterItsRollbackHasUndoneAMissingObject(
      String kind, @TempDir Path folder) {
    String url = TestDatabases.newMigratedUrl(DatabaseProduct.POSTGRESQL, folder);
    try (Database database = Database.open(TestDatabases.withOptions(url, "--lock-timeout", "1s"));
        Handle writer = Jdbi.open(url)) {
      String[] statements = {
        CREATE,
        "drop " + kind + " if exists totals",
        "create " + kind + " totals as select 7",
        "truncate sales"
      };
      setUp(database, statements);
      writer.execute("drop " + kind + " totals");
      writer.begin().execute("insert into sales values (1)");

      assertThatThrownBy(() -> setUp(database, statements)).hasMessageContaining("lock timeout");

      writer.commit();
    }
  }

  @Test
  void stepThatTakesLongerThanTheLockTimeoutIsTriedAgain(@TempDir Path folder) {
    String url = TestDatabases.newMigratedUrl(DatabaseProduct.POSTGRESQL, folder);
    try (Database database =
        Database.open(TestDatabases.withOptions(url, "--lock-timeout", "1s"))) {
      setUp(database, CREATE, "create table stock (id int)", "create sequence tries");
      String slowAndLockedOnce =
          "do 'begin if nextval(''tries'') = 1 then perform pg_sleep(1.1); raise lock_not_available; end if; end'";

      setUp(
          database,
          "alter table sales drop if exists old",
          slowAndLockedOnce,
          "alter table stock add note text");

      assertThat(TestDatabases.query(database.reading(), "select count(note) from stock"))
          .containsExactly("0");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void slowStatementRunsOnceIfALaterOneHasToWait(boolean isRepeat, @TempDir Path folder) {
    String url =
        TestDatabases.newMigratedUrl(DatabaseProduct.POSTGRESQL, folder)
            + "&options=-c%20deadlock_timeout=50ms";
    String[] statements = {
      "drop index if exists by_id", "select nextval('builds'), pg_sleep(0.1)", "truncate stock"
    };
    try (Database database = Database.open(TestDatabases.settings(url, Duration.ofMinutes(1)));
        Handle writer = Jdbi.open(url)) {
      setUp(database, "create table stock (id int)", "create sequence builds");
      if (isRepeat) {
        setUp(database, statements);
        writer.execute("alter sequence builds restart");
      }
      writer.begin().execute("insert into stock values (1)");

      var start = inNewThread(() -> setUp(database, statements));
      awaitLongWait(start, database);
      writer.commit();

      assertThat(start).succeedsWithin(Duration.ofMinutes(1));
      assertThat(TestDatabases.query(database.reading(), "select last_value from builds"))
          .containsExactly("1");
    }
  }

  /** Six writers that each take about 10 ms make over 300 transactions a second. */
  @Test
  void triggersAreReplacedUnderLoadAndNoWriterEndsOrMissesOne() {
    try (Database database = withTimeForABusyMachine()) {
      setUp(
          database,
          CREATE,
          "create table stock (id int)",
          "create table booking (id int)",
          "create function book() returns trigger language plpgsql as 'begin insert into booking values (new.id); return new; end'");
      replaceTriggers(database, 0);
      AtomicBoolean isSelling = new AtomicBoolean(true);
      var writers = startWriters(6, database, isSelling);
      try {
        IntStream.rangeClosed(1, 3).forEach(release -> replaceTriggers(database, release));
      } finally {
        isSelling.set(false);
      }

      assertThat(writers).succeedsWithin(Duration.ofMinutes(1));
      assertThat(TestDatabases.query(database.reading(), "select count(*) from booking"))
          .isEqualTo(TestDatabases.query(database.reading(), "select 2 * count(*) from sales"));
    }
  }

  private static void replaceTriggers(Database database, int release) {
    String create = "create trigger book after insert on %s for each row execute function book(%d)";
    setUp(
        database,
        "drop trigger if exists book on sales",
        "drop trigger if exists book on stock",
        create.formatted("sales", release),
        create.formatted("stock", release));
  }

  @Test
  void indexThatAFailedStartLeftInvalidIsNotAccepted() {
    String index = "create unique index concurrently if not exists once on paid (id)";
    try (Database database = TestDatabases.create(DatabaseProduct.POSTGRESQL)) {
      setUp(database, "create table paid (id int)", "insert into paid values (1), (1)");
      assertThatThrownBy(() -> setUp(database, index)).hasMessageContaining("could not create");

      assertThatThrownBy(() -> setUp(database, index))
          .hasMessageContainingAll("once is invalid", "drop it");
      setUp(database, "truncate paid", "drop index once", index);
    }
  }

  @Test
  void failingReplacementUndoesTheRemoval() {
    try (Database database = TestDatabases.create(DatabaseProduct.POSTGRESQL)) {
      setUp(database, "create view answer as select 7");

      assertThatThrownBy(() -> setUp(database, "drop view answer", "create veiw answer"))
          .hasMessageContaining("create veiw answer");
      assertThat(TestDatabases.query(database.reading(), "select * from answer"))
          .containsExactly("7");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "create index concurrently by_id on sales (id)",
        "commit; create index concurrently by_id on sales (id)",
        "vacuum sales",
        "create type size as enum ('s')|drop view if exists old|alter type size add value 'm'|select 'm'::size",
        "create table line (sale int references sales initially deferred)|drop view if exists old|insert into line values (null)|alter table line add note text",
        "drop index if exists by_id|create index concurrently by_id on sales (id)"
      })
  void statementsThatCannotShareATransactionRun(String statements) {
    try (Database database = TestDatabases.create(DatabaseProduct.POSTGRESQL)) {
      setUp(
          database, (CREATE + "|" + statements + "|insert into sales values (7)").split("\\|", -1));

      assertThat(TestDatabases.query(database.reading(), "select id from sales"))
          .containsExactly("7");
    }
  }

  @Test
  void droppedTableIsCreatedAgain() {
    try (Database database = TestDatabases.create(DatabaseProduct.POSTGRESQL)) {
      setUp(database, CREATE);
      database.jdbi().useHandle(handle -> handle.execute("drop table sales"));
      setUp(database, CREATE);
      assertThat(TestDatabases.query(database.reading(), "select count(*) from sales"))
          .containsExactly("0");
    }
  }

  @Test
  void busyTableDoesNotUndoEarlierStatementsOfItsTransaction() {
    String[] statements = {
      CREATE,
      "drop view if exists old",
      "create table if not exists totals (id int)",
      "alter table sales add column if not exists note text"
    };
    try (Database database = TestDatabases.create(DatabaseProduct.POSTGRESQL);
        Handle writer = database.jdbi().open()) {
      setUp(database, statements);
      writer.useTransaction(handle -> handle.execute("drop table totals"));
      writer.begin().execute("insert into sales values (1)");

      var start = inNewThread(() -> setUp(database, statements));
      await().until(() -> start.isDone() || waitingSessions(database) == 1);
      writer.commit();

      assertThat(start).succeedsWithin(Duration.ofMinutes(1));
      assertThat(TestDatabases.query(database.reading(), "select count(*) from totals"))
          .containsExactly("0");
    }
  }

  @ParameterizedTest
  @EachDatabase
  void triggerOfTheManualSurvivesFurtherStarts(DatabaseProduct product) {
    assumeThat(product).as("H2's triggers are Java classes").isNotEqualTo(DatabaseProduct.H2);
    try (Database database = TestDatabases.create(product)) {
      String version = TestDatabases.query(database.reading(), "select version()").get(0);
      assumeThat(version)
          .as("the oldest servers lack these statements")
          .doesNotStartWith("PostgreSQL 13.")
          .doesNotStartWith("8.0.19");
      String booking = "insert into booking values (new.id)";
      setUp(database, CREATE, "create table booking (id int)");
      if (product == DatabaseProduct.POSTGRESQL) {
        setUp(
            database,
            "create function book() returns trigger language plpgsql as 'begin "
                + booking
                + "; return new; end'");
      }
      boolean isMySql = product == DatabaseProduct.MARIADB && !version.contains("MariaDB");
      String trigger =
          "%s book after insert on sales for each row %s"
              .formatted(
                  isMySql ? "create trigger if not exists" : "create or replace trigger",
                  product == DatabaseProduct.POSTGRESQL ? "execute function book()" : booking);

      setUp(database, trigger);
      setUp(database, trigger, "insert into sales values (7)");

      assertThat(TestDatabases.query(database.reading(), "select id from booking"))
          .containsExactly("7");
    }
  }

  private static void assertRunsBesideAWriter(Database database, String... statements) {
    database
        .jdbi()
        .useTransaction(writer -> {
          writer.execute("insert into sales values (1)");
          assertThat(inNewThread(() -> setUp(database, statements)))
              .succeedsWithin(database.sessionSettings().lockTimeout());
        });
  }

  /** Avoids the common pool, which has only one thread on two cores. */
  private static CompletableFuture<?> inNewThread(Runnable task) {
    return CompletableFuture.runAsync(task, command -> new Thread(command).start());
  }

  /**
   * Waits until a set-up has ended, or has waited long for a table, and returns such tables.
   * Overlapping transactions leave no gap, unless a lock request keeps new ones out for long.
   */
  private static List<String> awaitLongWait(CompletableFuture<?> start, Database database) {
    String longWaits =
        """
        select relname from pg_locks join pg_stat_activity using (pid) join pg_class on oid = relation
         where datname = current_database() and mode = 'AccessExclusiveLock' and not granted
           and query_start < now() - interval '300 ms'
        """;
    return await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> TestDatabases.query(database.reading(), longWaits),
            tables -> start.isDone() || !tables.isEmpty());
  }

  private static int waitingSessions(Database database) {
    return TestDatabases.query(
            database.reading(),
            "select pid from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'")
        .size();
  }

  private static Database withTimeForABusyMachine() {
    String url =
        TestDatabases.newUrl(DatabaseProduct.POSTGRESQL) + "&options=-c%20deadlock_timeout=4s";
    Database database = Database.open(TestDatabases.settings(url, Duration.ofMinutes(1)));
    new Schema(database).migrate();
    return database;
  }

  private static Database inSchema(String url, String schema) {
    Database database = Database.open(TestDatabases.withOptions(url, "--schema", schema));
    new Schema(database).migrate();
    return database;
  }

  private static void setUp(Database database, String... statements) {
    new HandlerSetUp(database, "shop").run(new Shop(List.of(statements)));
  }
}
