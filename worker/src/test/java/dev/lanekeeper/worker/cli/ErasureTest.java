package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.sequenced;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.retention.Purge;
import dev.lanekeeper.core.store.retention.Retention;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ManualPage;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestParts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Blob;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;

/** Follows the manual to erase the payloads of a group whose first message was corrected. */
@ParameterizedClass
@EachDatabase
class ErasureTest {
  private static final String NAME = "Quillfeather";
  private static final String BODY = "{\"deliver_to\":\"" + NAME + "\"}";

  private final ProcessingFixture fixture;

  ErasureTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @BeforeEach
  void correctTheHead(@TempDir Path folder) throws IOException {
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("C-1", 1, BODY));
    fixture.process(sequenced("C-1", 2, BODY));
    Path corrected = Files.writeString(folder.resolve("corrected.json"), "{}");
    succeed("groups", "replace-head", "C-1", "--body=" + corrected, "--reason=typo");
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void discardedOriginalExpires() throws IOException {
    redriveAndDiscard();

    Purge purge =
        new Purge(
            fixture.database().jdbi(),
            ProcessingFixture.CONSUMER_GROUP,
            "this",
            new Retention(Duration.ZERO, Duration.ZERO, Optional.empty(), Optional.empty()),
            TestParts.SERIAL,
            System::nanoTime);
    await()
        .until(() -> {
          purge.next();
          return fixture
              .query("select event_id from held_message union select event_id from inbox")
              .isEmpty();
        });

    assertThat(tablesWithTheName()).isEmpty();
  }

  @Test
  void originalStaysWhileItsCorrectionCanBeReverted() {
    CommandRun discard = run("dead-letters", "discard", "C-1/3", "--reason=erasure");

    assertThat(discard.exitCode()).isEqualTo(65);
    assertThat(discard.err()).contains("still held");
  }

  @Test
  void statementsOfTheManualEraseAtOnceAndKeepRepeatsHarmless() throws IOException {
    redriveAndDiscard();
    assertThat(tablesWithTheName()).contains("inbox", "held_message");

    runExample(0);

    assertThat(fixture.process(sequenced("C-1", 2, BODY))).isInstanceOf(Outcome.Duplicate.class);
    assertThat(tablesWithTheName()).isEmpty();
    succeed("groups", "show", "C-1");
    succeed("history", "C-1");
    succeed("dead-letters", "show", "C-1/3");
  }

  @Test
  void personWhoIsNotAGroupIsErasedByContent() throws IOException {
    redriveAndDiscard();
    runExample(0);
    String order = "{\"customer\":\"C_1\",\"name\":\"" + NAME + "\"}";
    fixture.handlerDoes((_, _) -> Optional.of("booked for " + NAME));
    fixture.process(sequenced("market", 1, order));
    fixture.handlerDoes((_, _) -> Optional.empty());
    fixture.process(sequenced("market", 2, "{\"buyer\":\"C_10\",\"seller\":\"CX1\"}"));
    fixture.handlerDoes((_, _) -> {
      throw new IllegalStateException(NAME + " has no funds");
    });
    fixture.processWithRetries(sequenced("market", 3, order));
    fixture
        .database()
        .jdbi()
        .useHandle(handle ->
            handle.execute(
                "insert into outbox (topic, message_group, sequence, source, event_id, type, body,"
                    + " sent_at) values ('trades', 'T-1', 1, '/', '1', 'trade', ?, current_timestamp)",
                (Object) order.getBytes(UTF_8)));
    String waiting = example(1).replace("C-1", "C_1").replace(";", "");
    assertThat(fixture.query(waiting)).containsExactly("market");
    succeed("groups", "skip-head", "market", "--reason=erasure");
    succeed("dead-letters", "discard", "market/1", "--reason=erasure");
    assertThat(fixture.query(waiting)).isEmpty();
    assertThat(tablesWithTheName()).contains("inbox", "held_message", "group_history", "outbox");

    example(2).replace("C-1", "C_1").lines().forEach(fixture::execute);

    assertThat(fixture.process(sequenced("market", 1, order)))
        .isInstanceOf(Outcome.Duplicate.class);
    assertThat(tablesWithTheName()).isEmpty();
    assertThat(content("inbox")).contains("C_10", "CX1");
  }

  private static String example(int index) throws IOException {
    return new ManualPage("worker/docs/retention.md").examples("sql").get(index);
  }

  private void runExample(int index) throws IOException {
    example(index).lines().forEach(fixture::execute);
  }

  private void redriveAndDiscard() {
    succeed("groups", "redrive", "C-1", "--reason=typo");
    succeed("dead-letters", "discard", "C-1/3", "--reason=erasure");
  }

  private List<String> tablesWithTheName() throws IOException {
    return Files.readAllLines(
            Path.of("common/src/main/resources/dev/lanekeeper/common/jdbc/tables.txt"))
        .stream()
        .filter(
            table -> !table.equals("lanekeeper_schema_history") && content(table).contains(NAME))
        .toList();
  }

  private String content(String table) {
    return fixture
        .database()
        .jdbi()
        .withHandle(handle ->
            handle.createQuery("select * from " + table).map((row, _) -> text(row)).list())
        .toString();
  }

  private static String text(ResultSet row) throws SQLException {
    StringBuilder text = new StringBuilder();
    for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
      Object value = row.getObject(column);
      text.append(
          value instanceof byte[] || value instanceof Blob
              ? new String(row.getBytes(column), UTF_8)
              : value);
    }
    return text.toString();
  }

  private void succeed(String... arguments) {
    CommandRun run = run(arguments);
    assertThat(run.exitCode()).as(run.err()).isZero();
  }

  private CommandRun run(String... arguments) {
    return CommandRun.of(fixture, (_, _) -> Optional.of(NAME), arguments);
  }
}
