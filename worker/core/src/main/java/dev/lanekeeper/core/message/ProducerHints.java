package dev.lanekeeper.core.message;

import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.common.settings.Setting;
import dev.lanekeeper.common.settings.SettingName;
import dev.lanekeeper.core.config.CoreSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Helps users choose options such as {@code --dedup-key}: describes what a message contains, and
 * recognizes common producers.
 */
public final class ProducerHints {
  private static final int MAX_NAMES = 30;
  private static final int MAX_NAME_LENGTH = 40;
  private static final String DEDUP_KEY = CoreSettings.DEDUP_KEY.key();
  private static final String RESEND_CAVEAT =
      "an event that the application sends twice is applied twice; if it has a unique id, name"
          + " that with json:/pointer or property:NAME";

  private ProducerHints() {}

  /**
   * Suggested settings with which a message can be decoded. Immutable.
   *
   * @param producer the kind of producer that appears to have sent the message
   * @param options the keys and values of the settings, sorted by key
   * @param caveat what the settings require, or do not guarantee
   */
  public record Hint(String producer, Map<String, String> options, String caveat) {
    public Hint {
      options = Collections.unmodifiableMap(new TreeMap<>(options));
    }

    /**
     * Formats the options as command-line arguments ({@code --name value}), followed by the caveat
     * in parentheses.
     */
    public String settings() {
      StringBuilder text = new StringBuilder();
      options.forEach(
          (name, value) -> text.append(SettingName.of(name)).append(' ').append(value).append(' '));
      return text + "(" + caveat + ")";
    }
  }

  /**
   * Returns the settings for a message that is not a CloudEvent.
   *
   * @param keysAreUnique whether a comparison of messages has found no repeated RocketMQ key
   */
  public static Optional<Hint> suggest(RawMessage raw, boolean keysAreUnique) {
    if (isCloudEvent(raw)) {
      return Optional.empty();
    }
    return changeStream(raw).or(() -> Optional.of(application(raw, keysAreUnique)));
  }

  /**
   * Describes a message in one line. Values of properties and of the body are left out, because the
   * description is logged.
   *
   * @param option the option whose configured field is missing from the message
   * @param value the value of that option
   */
  static String describe(RawMessage raw, Setting<?> option, String value) {
    String tag = raw.tag();
    JsonNode json = raw.content().json();
    return "The message has "
        + (raw.keys().isBlank() ? "no keys" : "the keys " + ErrorText.quoted(raw.keys()))
        + "; "
        + (tag == null ? "no tag" : "the tag " + ErrorText.quoted(tag))
        + "; "
        + names("properties", raw.properties().keySet().stream().sorted())
        + "; "
        + (json.isMissingNode()
            ? "a body that is not valid JSON"
            : names("JSON fields", pointers(json)))
        + advice(raw, option, value);
  }

  private static String advice(RawMessage raw, Setting<?> option, String value) {
    Optional<Hint> hint = changeStream(raw);
    if (hint.isEmpty() && option.key().equals(DEDUP_KEY) && !isCloudEvent(raw)) {
      if (!raw.keys().isBlank()) {
        // Do not suggest the RocketMQ key as the dedup key, because a single message cannot show
        // whether it is unique.
        return ". The command \"groups explain\" checks whether the keys are unique, and suggests settings";
      }
      hint = suggest(raw, false);
    }
    // Settings that include the failing one would not help.
    return hint.filter(found -> !value.equals(found.options().get(option.key())))
        .map(found ->
            ". It looks like " + found.producer() + ", which can be read with " + found.settings())
        .orElse("");
  }

  private static boolean isCloudEvent(RawMessage raw) {
    return raw.properties().containsKey(MessageAttributes.SPEC_VERSION) || Event.isStructured(raw);
  }

  private static Hint application(RawMessage raw, boolean keysAreUnique) {
    String producer =
        raw.properties().containsKey("contentType")
            ? "a message from Spring's RocketMQTemplate"
            : "a plain RocketMQ message";
    if (raw.keys().isBlank()) {
      return new Hint(producer, Map.of(DEDUP_KEY, "message-id"), RESEND_CAVEAT);
    }
    return keysAreUnique && !raw.keys().equals(raw.messageGroup())
        ? new Hint(
            producer,
            Map.of(DEDUP_KEY, "key"),
            "every event needs a key of its own, which stays the same when it is sent again")
        : new Hint(
            producer + " with keys that repeat", Map.of(DEDUP_KEY, "message-id"), RESEND_CAVEAT);
  }

  private static Optional<Hint> changeStream(RawMessage raw) {
    JsonNode json = raw.content().json();
    if (ChangeEvents.hasNullBody(raw)
        || (json.has("isDdl") && json.has("table") && json.has("es"))) {
      return Optional.of(
          new Hint(
              "Canal's flat JSON",
              Map.of(
                  DEDUP_KEY,
                  "message-id",
                  CoreSettings.TYPE_KEY.key(),
                  "json:/type",
                  CoreSettings.IGNORE_TYPES.key(),
                  Decoder.NULL_TYPE),
              "Canal has no event id, so a change that it sends again is applied again"));
    }
    return ChangeEvents.isDebezium(raw) ? Optional.of(debezium(raw)) : Optional.empty();
  }

  private static Hint debezium(RawMessage raw) {
    return new Hint(
        "a Debezium change event",
        Map.of(
            CoreSettings.GROUP_KEY.key(),
            "key",
            DEDUP_KEY,
            "message-id",
            CoreSettings.SEQUENCE_KEY.key(),
            ChangeEvents.emissionTimeField(raw),
            CoreSettings.SEQUENCE_RULE.key(),
            "rising"),
        "a change that arrives after a newer one of its row is recorded as stale, and one"
            + " that Debezium repeats is applied again");
  }

  /**
   * Returns the JSON Pointers of an object's top-level properties, such as {@code /order}, followed
   * by those of their direct children, such as {@code /order/id}.
   */
  private static Stream<String> pointers(JsonNode json) {
    return Stream.concat(
        json.propertyNames().stream().map(ProducerHints::pointer),
        json.propertyNames().stream()
            .flatMap(outer ->
                json.path(outer).propertyNames().stream()
                    .limit(MAX_NAMES)
                    .map(inner -> pointer(outer) + pointer(inner))));
  }

  private static String pointer(String member) {
    return "/" + member.replace("~", "~0").replace("/", "~1");
  }

  private static String names(String kind, Stream<String> names) {
    List<String> shown =
        new ArrayList<>(names.limit(MAX_NAMES + 1).map(ProducerHints::printable).toList());
    if (shown.size() > MAX_NAMES) {
      shown.set(MAX_NAMES, "and more");
    }
    return shown.isEmpty() ? "no " + kind : "the " + kind + " " + String.join(", ", shown);
  }

  private static String printable(String name) {
    String cut =
        name.length() <= MAX_NAME_LENGTH ? name : name.substring(0, MAX_NAME_LENGTH) + "...";
    return cut.replaceAll("\\p{C}", "?");
  }
}
