package dev.lanekeeper.worker.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.consumer.WorkerState;
import dev.lanekeeper.testing.EachDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A database written by a released version migrates without loss, and processing continues. */
class ReleasedDatabasesIT {
  private static final String RULES =
      """
      select concat(consumer_group, ' ', name, ' ', setting)
        from consumer_rule
       order by consumer_group, name
      """;

  @TempDir Path folder = Path.of("");

  private final List<String> applied = new ArrayList<>();
  private String url = "";
  private List<String> groupOption = List.of();

  @ParameterizedTest
  @EnumSource(names = {"H2", "POSTGRESQL"})
  void migrationKeepsAllData(DatabaseProduct product) throws Exception {
    url = ReleasedDatabase.SCHEMA_8.copy(product, folder);
    run(0, "migrate");

    try (var orders = ReleasedDatabase.SCHEMA_8.resource("orders.json")) {
      assertThat(json("orders")).isEqualTo(JsonMapper.shared().readTree(orders));
    }
    assertBlockedGroupsAndDeadLetters();
    assertThat(
            fields(
                json("effects", "list", "--group", "web-worker", "--topic", "web"),
                "state",
                "topic"))
        .containsExactly("unknown web");
    assertThat(query("select distinct state from effect order by state"))
        .containsExactly("done", "unknown");
    assertThat(
            query(
                "select topic || ' ' || message_group || ' ' || sequence from outbox"
                    + " where sent_at is null order by number"))
        .containsExactly("ledger O-1 1", "ledger O-1 2");
  }

  @ParameterizedTest
  @EnumSource(names = {"H2", "POSTGRESQL"})
  void receiptsAreFoundAfterTheMigration(DatabaseProduct product) throws Exception {
    url = ReleasedDatabase.SCHEMA_8.copy(product, folder);
    run(0, "migrate");

    assertReceiptsAreFound();
  }

  private void assertReceiptsAreFound() throws IOException {
    Path receipts = folder.resolve("receipts.jsonl");
    try (var released = ReleasedDatabase.SCHEMA_8.resource("receipts.jsonl")) {
      Files.copy(released, receipts);
    }

    JsonNode found =
        JsonMapper.shared()
            .readTree(run(65, "verify", "--output", "json", "--receipts", receipts.toString()));

    assertThat(
            fields(
                JsonMapper.shared().createArrayNode().add(found),
                "sent",
                "right",
                "held",
                "dead_lettered"))
        .containsExactly("309 304 4 1");
  }

  @ParameterizedTest
  @EnumSource(names = {"H2", "POSTGRESQL"})
  void heldMessagesAreAppliedWithTheirOriginalContent(DatabaseProduct product) throws Exception {
    url = ReleasedDatabase.SCHEMA_8.copy(product, folder);
    run(0, "migrate");

    assertHeldMessagesAreApplied();
  }

  private void assertHeldMessagesAreApplied() {
    run(0, "groups", "redrive", "P-1", "--reason", "the handler is corrected");
    run(0, "dead-letters", "replay", "S-1/1", "--reason", "the handler is corrected");

    assertThat(applied)
        .containsExactly(
            "ledger.transaction.modified.v1 {\"amount\":2,\"currency\":\"EUR\",\"occurred_at\":\"2024-02-05T09:30:00Z\",\"op\":\"modify\",\"order_id\":\"P-1\",\"seq\":2,\"txn_id\":\"missing\"}",
            "ledger.transaction.added.v1 {\"amount\":3,\"currency\":\"EUR\",\"occurred_at\":\"2024-02-05T09:30:00Z\",\"op\":\"add\",\"order_id\":\"P-1\",\"seq\":3,\"txn_id\":\"t3\"}",
            "ledger.transaction.modified.v1 {\"amount\":5,\"currency\":\"EUR\",\"occurred_at\":\"2024-02-05T09:30:00Z\",\"op\":\"modify\",\"order_id\":\"S-1\",\"seq\":2,\"txn_id\":\"nope\"}");
  }

  @ParameterizedTest
  @MethodSource("pausedDatabases")
  void pausedDatabaseOpensCompletelyAndContinues(ReleasedDatabase version, DatabaseProduct product)
      throws Exception {
    String name = product.name().toLowerCase(Locale.ROOT);
    url = version.copy(product, folder);
    List<String> rowCounts = rowCounts();

    run(0, "migrate");

    groupOption = List.of("--group", "on-" + name);
    assertThat(rowCounts()).isEqualTo(rowCounts);
    try (var orders = version.resource("orders.json");
        var history = version.resource("history." + name + ".json")) {
      assertThat(json("orders")).isEqualTo(JsonMapper.shared().readTree(orders));
      JsonNode released = JsonMapper.shared().readTree(history);
      String[] names = released.get(0).propertyNames().toArray(String[]::new);
      // The releases printed adjacent arrivals by their approximate times.
      List<String> expected = fields(released, names);
      assertThat(fields(json("history", "P-1"), names))
          .containsExactlyInAnyOrderElementsOf(expected)
          .containsSubsequence(expected.stream().filter(it -> !it.contains(" received ")).toList());
    }
    assertThat(json("status").path("pause").path("reason").asString()).isEqualTo("kept");
    assertBlockedGroupsAndDeadLetters();
    assertReceiptsAreFound();
    run(0, "resume");
    assertHeldMessagesAreApplied();
  }

  @ParameterizedTest
  @EachDatabase
  void earlyConsumerGroupKeepsTheOrderOfItsKeys(DatabaseProduct product) throws Exception {
    url = new ReleasedDatabase("0.2.0").copy(product, folder);
    addGroup("forgotten", "A", "open");

    run(0, "migrate");

    assertThat(query(RULES))
        .containsExactly(
            "forgotten key-order as-sent",
            "on-" + product.name().toLowerCase(Locale.ROOT) + " key-order as-sent");
  }

  @ParameterizedTest
  @EachDatabase
  void earlyMessagesWithoutAGroupAreRecordedAsItsGroupKey(DatabaseProduct product)
      throws Exception {
    url = new ReleasedDatabase("0.2.0").copy(product, folder);
    addGroup("settled", "MESSAGE-ID", "ended");
    execute("update held_message set message_id = message_group where message_group = 'G-1'");

    run(0, "migrate");

    assertThat(query(RULES))
        .filteredOn(rule -> rule.contains("group-key"))
        .containsExactly(
            "on-" + product.name().toLowerCase(Locale.ROOT) + " group-key message",
            "settled group-key message");
  }

  @ParameterizedTest
  @EachDatabase
  void migrationChangesNoRuleOfTheLastRelease(DatabaseProduct product) throws Exception {
    url = new ReleasedDatabase("1.2.0").copy(product, folder);
    addGroup("only-paused", "A", "paused");
    execute("update held_message set message_id = message_group where message_group = 'G-1'");
    List<String> rules = query(RULES);

    run(0, "migrate");

    assertThat(query(RULES)).isEqualTo(rules).anyMatch(rule -> rule.endsWith("key-order sorted"));
  }

  @ParameterizedTest
  @EachDatabase
  void lastReleaseAcceptsTheSchemaAndTheRowsOfNewWorkers(DatabaseProduct product) throws Exception {
    url = new ReleasedDatabase("1.2.0").copy(product, folder);
    run(0, "migrate");
    var worker = new WorkerRow.Identity("new", "ledger", "host", 1, "2", "simple", List.of());

    Jdbi.create(url)
        .useHandle(handle -> new WorkerRows().insert(handle, "id", worker, WorkerState.RECEIVING));

    assertThat(query("select oldest_version from schema_compatibility")).containsExactly("30.2");
    assertThat(query("select consumer_group from worker where records_offsets")).contains("new");
  }

  private void addGroup(String consumerGroup, String name, String state) {
    execute(
        """
        insert into message_group
          (consumer_group, topic, name, state, last_sequence, held_count, changed_by, changed_at)
        values ('%s', 'ledger', '%s', '%s', 0, 0, 'test', current_timestamp)
        """
            .formatted(consumerGroup, name, state));
  }

  private void execute(String sql) {
    Jdbi.create(url).useHandle(handle -> handle.execute(sql));
  }

  static Stream<Arguments> pausedDatabases() {
    return Stream.concat(
        ReleasedDatabase.allOn(DatabaseProduct.POSTGRESQL),
        ReleasedDatabase.since("0.2.0", DatabaseProduct.H2, DatabaseProduct.MARIADB));
  }

  private List<String> rowCounts() {
    return Stream.of(
            "consumer_pause",
            "group_history",
            "held_message",
            "inbox",
            "ledger_order",
            "ledger_transaction",
            "message_group",
            "operator_action",
            "receiving_period",
            "worker")
        .map(table -> table + " " + query("select count(*) from " + table))
        .toList();
  }

  private void assertBlockedGroupsAndDeadLetters() {
    assertThat(fields(json("groups", "list"), "group", "state", "reason", "last_sequence", "held"))
        .containsExactlyInAnyOrder(
            "P-1 parked rejected 1 2",
            "G-1 waiting  1 1",
            "S-1 waiting  2 1",
            "U-1 paused operator 1 0");
    assertThat(fields(json("dead-letters", "list"), "name", "id", "why", "attempts"))
        .containsExactly("S-1/1 /ledger/orders/S-1#2 rejected 1");
  }

  private JsonNode json(String... command) {
    List<String> all = new ArrayList<>(List.of(command));
    all.addAll(List.of("--output", "json"));
    return JsonMapper.shared().readTree(run(0, all.toArray(String[]::new)));
  }

  private String run(int exitCode, String... command) {
    MessageHandler handler =
        (message, _) -> {
          applied.add(message.type() + " " + new String(message.body(), UTF_8));
          return Optional.empty();
        };
    List<String> all = new ArrayList<>(List.of(command));
    all.addAll(List.of("--db", url));
    all.addAll(groupOption);
    return WorkerRun.of(exitCode, handler, all.toArray(String[]::new));
  }

  private List<String> query(String sql) {
    return Jdbi.create(url)
        .withHandle(handle -> handle.createQuery(sql).mapTo(String.class).list());
  }

  private static List<String> fields(JsonNode rows, String... names) {
    return rows.valueStream()
        .map(row ->
            String.join(
                " ", List.of(names).stream().map(name -> row.path(name).asString()).toList()))
        .toList();
  }
}
