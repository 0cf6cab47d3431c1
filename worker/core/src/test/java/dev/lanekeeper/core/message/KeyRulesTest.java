package dev.lanekeeper.core.message;

import static dev.lanekeeper.testing.Messages.inGroup;
import static dev.lanekeeper.testing.Messages.last;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.RecordedStream.plain;
import static dev.lanekeeper.testing.RecordedStream.read;
import static dev.lanekeeper.testing.RecordedStream.rules;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Fingerprint;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.core.config.CoreSettings;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyRulesTest {
  private static final String ID = "--dedup-key message-id ";
  private static final String ENVELOPE = "{'specversion':'1.0','id':'1','source':'/s','type':'t',";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "key|k",
        "tag|paid",
        "property:region|eu",
        "json:/a/0/b~1c|7",
        "json:/n|1.5",
        "tag,json:/n,key|paid/1.5/k"
      })
  void optionsShareOneSyntax(String fields, String expected) {
    Message message =
        decode(
            "--group-key %1$s --dedup-key %1$s --type-key %1$s".formatted(fields),
            plain("k", "{'a':[{'b/c':7}],'n':1.50}"));

    assertThat(List.of(message.messageGroup(), message.dedupKey().id(), message.type()))
        .containsOnly(expected);
  }

  @Test
  void differentValuesNeverGiveTheSameKey() {
    List<String> values =
        List.of("a", "/", "a/", "/a", "a/a", "%", "%2F", "%252F", "a%", "2F", ",", "a a");
    KeyExpression expression = KeyExpression.parse(CoreSettings.DEDUP_KEY, "json:/0,json:/1");

    assertThat(
            values.stream()
                .flatMap(left ->
                    values.stream()
                        .map(right ->
                            expression.key(plain("", "['" + left + "','" + right + "']")))))
        .doesNotHaveDuplicates();
  }

  @Test
  void wordsOfAJsonKeyAreNotSorted() {
    String key = "{\"name\":\"a c b d\"}";
    assertThat(decode("--dedup-key key", plain(key, "{}")).dedupKey().id()).isEqualTo(key);
  }

  @Test
  void commaAfterAPropertyStartsTheNextField() {
    assertThatThrownBy(() -> rules("--dedup-key property:a,b").keys())
        .hasMessageContainingAll("--dedup-key: \"b\"", "property:NAME");
  }

  @Test
  void bodyIsParsedOnceForAllKeysAndTheFingerprint() {
    Decoder decoder =
        new Decoder("tests", rules("--group-key json:/g --dedup-key json:/id").keys());
    RawMessage grouped =
        decoder.grouped(inGroup("", unsequenced("A", "1", "{\"id\":1.0,\"g\":\"A\"}")));
    String fingerprint = Fingerprint.of("application/json", grouped.body()).hex();
    Arrays.fill(grouped.body(), (byte) 'x'); // A second parse would fail.

    assertThat(decoder.decode(grouped).orThrow().fingerprint()).isEqualTo(fingerprint);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--group-key", "--dedup-key", "--sequence-key", "--type-key"})
  void missingValueNamesTheRule(String option) {
    for (String body :
        List.of("{}", "{'v':null}", "{'v':' '}", "{'v':[1]}", "text", "[".repeat(5000))) {
      assertThatThrownBy(() ->
              decode(
                  (option.equals("--dedup-key") ? "" : ID) + option + " json:/v", plain("", body)))
          .isInstanceOf(UndecodableMessageException.class)
          .hasMessageContaining("which " + option + " json:/v needs");
    }
  }

  @Test
  void messageWithAnUnstorableGroupStaysInItsQueue() {
    Decoder decoder = new Decoder("tests", rules(ID + "--group-key json:/g").keys());
    for (String group :
        List.of("x".repeat(251) + "\\ud800", "a\\u0000", "\\ud800", QueueGroup.UNKNOWN)) {
      RawMessage grouped = decoder.grouped(plain("", "{'g':'" + group + "'}"));

      assertThat(grouped.messageGroup()).isEqualTo("lanekeeper:queue:broker-a:0");
      assertThat(decoder.decode(grouped).problem()).isPresent();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--group-key message-id",
        "--dedup-key json:id",
        "--type-key tag,",
        "--sequence-key key,tag",
        "--sequence-rule up",
        "--first-sequence 2"
      })
  void invalidRuleNamesItsOption(String options) {
    assertThatThrownBy(() -> rules(options))
        .isInstanceOf(ProgramException.class)
        .hasMessageContaining(options.substring(0, options.indexOf(' ')));
  }

  @Test
  void producersGroupTakesPrecedence() {
    assertThat(decode("--group-key tag", sequenced("A", 1)).messageGroup()).isEqualTo("A");
  }

  @Test
  void sequenceOfOneEntityNeitherBlocksNorEndsItsQueue() {
    Message message = decode("", inGroup("", last("A", 7)));

    assertThat(message.sequence()).isEmpty();
    assertThat(message.lastInSequence()).isFalse();
  }

  @Test
  void binlogPositionsSortByFileOffsetAndRow() {
    String options = ID + "--sequence-rule rising --sequence-key json:/0,json:/1,json:/2";

    assertThat(
            Stream.of(
                    "['bin.000009',4,0]",
                    "['bin.000009',4,4095]",
                    "['bin.000009',5,0]",
                    "['bin.000009',4294967295,4095]",
                    "['bin.000010',0,0]")
                .map(body -> decode(options, plain("", body)).sequence().orElseThrow()))
        .isSorted()
        .doesNotHaveDuplicates();
    assertThatThrownBy(() -> decode(options, plain("", "[1,1,4096]")))
        .hasMessageContaining("less than 4096");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'data':{'n':1.50}|{\"n\":1.50}|application/json",
        "'data':'hi'|\"hi\"|application/json",
        "'data':'hi','datacontenttype':'text/plain'|hi|text/plain",
        "'data_base64':'aGk='|hi|application/octet-stream"
      })
  void handlerGetsTheDataOfAStructuredEvent(String members, String body, String contentType) {
    Message message =
        decode(
            "--group-key json:/subject",
            plain("", ENVELOPE + "'subject':'A','sequence':3," + members + "}"));

    assertThat(message.dedupKey()).isEqualTo(new DedupKey("/s", "1"));
    assertThat(message.type()).isEqualTo("t");
    assertThat(message.subject()).contains("A");
    assertThat(message.sequence()).hasValue(3);
    assertThat(message.body()).asString(UTF_8).isEqualTo(body);
    assertThat(message.contentType()).contains(contentType);
  }

  @Test
  void structuredEventWithInvalidDataIsUndecodable() {
    assertThatThrownBy(() -> decode("", plain("", ENVELOPE + "'data_base64':'?'}")))
        .isInstanceOf(UndecodableMessageException.class);
  }

  @Test
  void handlerWithAnIdOutsideTheBodyStillGetsTheEnvelope() {
    RawMessage raw = read("ids-in-the-body").get(0);
    assertThat(decode(ID.strip(), raw).body()).isEqualTo(raw.body());
  }

  @Test
  void errorShowsWhatTheMessageContains() {
    assertThatThrownBy(() -> decode("", plain("order-7", "{'card':{'number':'4111'}}")))
        .hasMessageContainingAll(
            "the keys \"order-7\"",
            "the tag \"paid\"",
            "properties region",
            "fields /card, /card/number")
        .hasMessageNotContainingAny("4111", "--dedup-key key");
  }

  @ParameterizedTest
  @CsvSource({"canal, Canal", "debezium, Debezium", "send-orderly, RocketMQTemplate"})
  void errorHasSettingsThatGiveEachMessageOfAKnownProducerItsOwnId(String stream, String producer) {
    List<RawMessage> messages = read(stream);
    String error =
        ErrorText.brief(
            new Decoder("tests", KeyRules.DEFAULT).decode(messages.get(0)).problem().orElseThrow());
    Decoder suggested =
        new Decoder(
            "tests", rules(error.replaceFirst(".* can be read with (.*?) \\(.*", "$1")).keys());

    assertThat(error).contains(producer).doesNotContain("--dedup-key key");
    assertThat(messages)
        .map(raw -> suggested.decode(suggested.grouped(raw)).orThrow().message().dedupKey())
        .doesNotHaveDuplicates();
  }

  private static Message decode(String options, RawMessage raw) {
    Decoder decoder = new Decoder("tests", rules(options).keys());
    return decoder.decode(decoder.grouped(raw)).orThrow().message();
  }
}
