package dev.lanekeeper.core.message;

import java.util.List;

/** Splits and sorts RocketMQ keys, which the broker stores as one text with spaces between them. */
public final class MessageKeys {
  private MessageKeys() {}

  /**
   * Returns the individual keys. A JSON object, as Debezium sends it, is one key even with spaces.
   */
  public static List<String> split(String keys) {
    return keys.startsWith("{\"") && keys.endsWith("}")
        ? List.of(keys)
        : List.of(keys.split(" ", -1));
  }

  /** Returns a text that is the same for every order of the keys. */
  public static String sorted(String keys) {
    return keys.indexOf(' ') < 0 ? keys : String.join(" ", split(keys).stream().sorted().toList());
  }
}
