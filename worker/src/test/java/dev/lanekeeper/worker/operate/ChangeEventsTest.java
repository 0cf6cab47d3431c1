package dev.lanekeeper.worker.operate;

import static dev.lanekeeper.testing.RecordedStream.plain;
import static dev.lanekeeper.testing.RecordedStream.read;
import static dev.lanekeeper.testing.RecordedStream.rules;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.Fingerprint;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.consumer.RecordedRules;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The unusual messages of Canal and Debezium, with the settings of the manual. */
class ChangeEventsTest {
  private static final String CANAL =
      "--dedup-key message-id --type-key json:/type --ignore-types null";
  private static final String DEBEZIUM =
      "--dedup-key message-id --group-key key --sequence-key json:/ts_ns --sequence-rule rising";
  private static final String BY_POSITION =
      "--dedup-key json:/source/lsn,key --group-key key --sequence-key json:/source/lsn --sequence-rule rising";
  private static final String WITHOUT_POSITION = "{'source':{'connector':'postgresql','lsn':null}}";

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void snapshotOfABusyTableGivesTheNewestRowsInAnyOrder(int seed) {
    List<RawMessage> stream = new ArrayList<>(read("debezium-busy-snapshot"));
    if (seed > 0) {
      Collections.shuffle(stream, new Random(seed));
    }

    assertThat(copyOf(stream).values()).hasSize(11).containsOnly(11);
  }

  @Test
  void changeAtThePositionOfTheSnapshotIsApplied() {
    assertThat(copyOf(read("debezium-equal-position"))).isEqualTo(Map.of(127, 11));
  }

  @Test
  void changesThatARestartRepeatsParkNothing() {
    assertThat(copyOf(read("debezium-restarts")).values()).hasSize(8).containsOnly(30);
  }

  @Test
  void secondSnapshotReplacesEarlierChangesButNotThoseOfOpenTransactions() {
    List<RawMessage> stream = new ArrayList<>(read("debezium-restarts"));
    String event =
        "{'op':'%s','after':{'id':%d,'qty':%d},'source':{'connector':'postgresql','lsn':%d},'ts_ns':179836090000000000%d}";
    stream.add(plain("{\"id\":1}", event.formatted("r", 1, 40, 40_000_000, 1)));
    stream.add(plain("{\"id\":2}", event.formatted("r", 2, 40, 40_000_000, 2)));
    stream.add(plain("{\"id\":2}", event.formatted("u", 2, 41, 39_999_000, 3)));

    assertThat(copyOf(stream)).containsEntry(1, 40).containsEntry(2, 41);
  }

  @Test
  void mistypedSequenceKeyIsRefused() {
    assertThatThrownBy(
            () -> decode(DEBEZIUM.replace("ts_ns", "tsns"), read("debezium-restarts").get(0)))
        .hasMessageContaining("json:/tsns");
  }

  @Test
  void guideHasTheseSettings() {
    assertThat(Path.of("docs/keys.md")).content(UTF_8).contains(CANAL, DEBEZIUM);
  }

  @ParameterizedTest
  @ValueSource(strings = {DEBEZIUM, BY_POSITION})
  void incrementalSnapshotBetweenLiveChangesGivesTheRightTableOnce(String options) {
    try (ProcessingFixture fixture = fixture(options)) {
      Map<Integer, Integer> table = copyRows(fixture);
      List<RawMessage> stream = read("debezium-incremental-snapshot");

      assertThat(deliver(fixture, stream)).hasOnlyElementsOfType(Outcome.Applied.class);
      assertThat(deliver(fixture, stream)).hasOnlyElementsOfType(Outcome.Duplicate.class);
      assertThat(table).isEqualTo(Map.of(1, 11, 2, 20, 3, 33, 4, 40, 5, 50, 6, 60));
    }
  }

  @Test
  void nullBodiesAreIgnored() {
    try (ProcessingFixture fixture = fixture(CANAL)) {
      deliver(fixture, read("canal-with-null-bodies"));

      assertThat(fixture.runs()).isEqualTo(8);
      assertThat(fixture.query("select type from inbox where fate = 'ignored'"))
          .hasSize(24)
          .containsOnly("null");
    }
  }

  @Test
  void settingsThatAreInUseAreNotAdvised() {
    RawMessage change = plain("", WITHOUT_POSITION);
    assertThatThrownBy(() -> decode(DEBEZIUM, change))
        .hasMessageContaining("--group-key key")
        .hasMessageNotContaining("can be read with");

    try (ProcessingFixture fixture = fixture(DEBEZIUM)) {
      fixture
          .database()
          .jdbi()
          .useTransaction(handle ->
              new RecordedRules().write(handle, ProcessingFixture.CONSUMER_GROUP, rules(DEBEZIUM)));
      deliver(fixture, List.of(change));

      assertThat(
              new GroupReport(fixture.database().jdbi())
                  .show(ProcessingFixture.key(change.messageGroup()))
                  .orElseThrow()
                  .hint())
          .isEmpty();
    }
  }

  @Test
  void keyWithASchemaIsStoredAsItsPayloadAndADigest() {
    String key = "{\"schema\":{\"name\":\"" + "x".repeat(250) + "\"},\"payload\":{\"id\":7}}";

    Message message = decode(BY_POSITION, plain(key, "{'source':{'lsn':5}}"));

    assertThat(message.messageGroup()).isEqualTo("{\"id\":7}...sha256:" + sha256(key));
    assertThat(message.dedupKey().id()).isEqualTo("5/{\"id\":7}...sha256:" + sha256("5/" + key));
  }

  @Test
  void onlyKeysOverTheLimitAreAbbreviatedAndNoCharacterIsSplit() {
    String longest = "x".repeat(250);
    String faces = "x" + "\ud83d\ude00".repeat(63);

    assertThat(decode("--dedup-key key", plain(longest, "{}")).dedupKey().id()).isEqualTo(longest);
    assertThat(decode("--dedup-key key", plain(faces, "{}")).dedupKey().id())
        .isEqualTo("x" + "\ud83d\ude00".repeat(43) + "...sha256:" + sha256(faces));
  }

  /** Returns the quantities by id after a stream, which must leave nothing held. */
  private static Map<Integer, Integer> copyOf(List<RawMessage> stream) {
    try (ProcessingFixture fixture = fixture(DEBEZIUM)) {
      Map<Integer, Integer> table = copyRows(fixture);
      deliver(fixture, stream);
      assertThat(fixture.query("select last_error from held_message")).isEmpty();
      return table;
    }
  }

  private static Map<Integer, Integer> copyRows(ProcessingFixture fixture) {
    Map<Integer, Integer> table = new TreeMap<>();
    fixture.handlerDoes((message, _) -> {
      JsonNode row = JsonMapper.shared().readTree(message.body()).path("after");
      table.put(row.path("id").asInt(), row.path("qty").asInt());
      return Optional.empty();
    });
    return table;
  }

  private static String sha256(String text) {
    return Fingerprint.of(null, text.getBytes(UTF_8)).hex();
  }

  private static Message decode(String options, RawMessage raw) {
    Decoder decoder = new Decoder("tests", rules(options).keys());
    return decoder.decode(decoder.grouped(raw)).orThrow().message();
  }

  private static ProcessingFixture fixture(String options) {
    ProcessingFixture fixture =
        new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);
    fixture.uses(rules(options));
    return fixture;
  }

  private static List<Outcome> deliver(ProcessingFixture fixture, List<RawMessage> messages) {
    return messages.stream().map(raw -> fixture.processWithRetries(fixture.grouped(raw))).toList();
  }
}
