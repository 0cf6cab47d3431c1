package dev.lanekeeper.core.message;

import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.common.settings.Setting;
import dev.lanekeeper.core.config.InvalidRuleException;
import java.util.ArrayList;
import java.util.List;

/**
 * The fields that together form a key, such as {@code key,json:/source/lsn}. All key options, such
 * as {@code --dedup-key}, share this syntax. Immutable.
 */
public final class KeyExpression {
  private final Setting<?> option;
  private final List<MessageField> fields;
  private final boolean readsBody;

  private KeyExpression(Setting<?> option, List<MessageField> fields) {
    this.option = option;
    this.fields = List.copyOf(fields);
    this.readsBody = fields.stream().anyMatch(MessageField::isInBody);
  }

  /**
   * Parses the value of an option.
   *
   * @param keywords the values that the option accepts besides fields, for the error message
   * @throws IllegalArgumentException if the text is not a list of fields
   */
  static KeyExpression parse(Setting<?> option, String text, String... keywords) {
    boolean allowsMessageId = List.of(keywords).contains(MessageField.MESSAGE_ID.name());
    List<MessageField> fields = new ArrayList<>();
    for (String name : text.split(", *", -1)) {
      fields.add(
          MessageField.parse(name)
              .filter(field -> allowsMessageId || !field.equals(MessageField.MESSAGE_ID))
              .orElseThrow(() -> invalid(option, name, keywords)));
    }
    return new KeyExpression(option, fields);
  }

  private static IllegalArgumentException invalid(
      Setting<?> option, String name, String... keywords) {
    return new InvalidRuleException(
        Phrase.format(
            "%s: \"%s\": write %s, or one or more of key, tag, property:NAME and json:/pointer, separated by commas",
            option, name, String.join(", ", keywords)));
  }

  /**
   * Returns a copy that keeps a message's RocketMQ keys in the producer's order instead of sorting
   * them, if {@code key} is the only field. Otherwise returns this expression.
   */
  KeyExpression withKeysAsSent() {
    return fields.equals(List.of(MessageField.KEYS))
        ? new KeyExpression(option, List.of(MessageField.KEYS_AS_SENT))
        : this;
  }

  /** Returns a copy that reads the given RocketMQ keys instead of a message's own. */
  KeyExpression assumingKeys(String keys) {
    String value = readsKeysAsSent() ? keys : MessageKeys.sorted(keys);
    MessageField assumed = new MessageField(MessageField.KEYS.name(), _ -> value);
    return new KeyExpression(
        option, fields.stream().map(field -> field.isKeys() ? assumed : field).toList());
  }

  boolean readsKeys() {
    return fields.stream().anyMatch(MessageField::isKeys);
  }

  boolean readsKeysAsSent() {
    return fields.contains(MessageField.KEYS_AS_SENT);
  }

  boolean readsBody() {
    return readsBody;
  }

  int size() {
    return fields.size();
  }

  /** Returns whether the message has a value in every field. */
  boolean isPresentIn(RawMessage raw) {
    return fields.stream().allMatch(field -> field.read(raw).isPresent());
  }

  /**
   * Returns the value of each field.
   *
   * @throws UndecodableMessageException if one is missing
   */
  List<String> values(RawMessage raw) {
    List<String> values = new ArrayList<>(fields.size());
    for (MessageField field : fields) {
      values.add(field.read(raw).orElseThrow(() -> missing(field, raw)));
    }
    return values;
  }

  /**
   * Returns the key. Several values are escaped and joined by slashes, so different values never
   * give the same key. Keys are stored in the database, so this format must not change.
   *
   * @throws UndecodableMessageException if a value is missing
   */
  String key(RawMessage raw) {
    return join(values(raw));
  }

  /**
   * Returns the key, abbreviated if it exceeds the limit.
   *
   * @throws UndecodableMessageException if a value is missing
   */
  String key(RawMessage raw, KeyLimit limit) {
    String key = key(raw);
    if (limit.fits(key)) {
      return key;
    }
    // Versions that left keys unsorted refused long ones, so no stored key depends on their order.
    List<String> values = readsKeysAsSent() ? List.of(MessageKeys.sorted(key)) : values(raw);
    return limit.abbreviate(
        join(values), join(values.stream().map(ChangeEvents::withoutSchema).toList()));
  }

  private static String join(List<String> values) {
    return values.size() == 1
        ? values.getFirst()
        : String.join(
            "/",
            values.stream().map(value -> value.replace("%", "%25").replace("/", "%2F")).toList());
  }

  private UndecodableMessageException missing(MessageField field, RawMessage raw) {
    return new UndecodableMessageException(
        (field.isInBody() ? "no string, number or boolean at " : "no ")
            + field.name()
            + ", which "
            + this
            + " needs. "
            + ProducerHints.describe(raw, option, value()));
  }

  /** Returns this expression as a command-line option, such as {@code --dedup-key key}. */
  @Override
  public String toString() {
    return option + " " + value();
  }

  String value() {
    return String.join(",", fields.stream().map(MessageField::name).toList());
  }
}
