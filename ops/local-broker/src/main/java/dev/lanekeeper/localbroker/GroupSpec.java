package dev.lanekeeper.localbroker;

import java.util.List;
import java.util.Locale;

/**
 * A consumer group as it is written in options and commands: {@code
 * NAME[:orderly|concurrent[:RETRIES]]}, orderly by default.
 *
 * @param retries the group's {@code retryMaxTimes}. The default is high, because the proxy silently
 *     dead-letters a message after its last retry, which breaks the message order
 */
record GroupSpec(String name, boolean orderly, int retries) {
  private static final int DEFAULT_RETRIES = 10_000;

  GroupSpec {
    Names.check("group", name);
  }

  static GroupSpec parse(String text) {
    List<String> parts = List.of(text.split(":", -1));
    if (parts.size() > 3) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT, "group \"%s\": write NAME[:orderly|concurrent[:RETRIES]]", text));
    }
    return new GroupSpec(
        parts.get(0),
        parts.size() == 1 || orderly(parts.get(1)),
        parts.size() < 3 ? DEFAULT_RETRIES : retries(parts.get(2)));
  }

  private static boolean orderly(String text) {
    return switch (text) {
      case "orderly" -> true;
      case "concurrent" -> false;
      default ->
          throw new IllegalArgumentException(
              String.format(Locale.ROOT, "group kind \"%s\": write orderly or concurrent", text));
    };
  }

  private static int retries(String text) {
    if (!text.matches("-?\\d{1,6}")) {
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "retries \"%s\": write a whole number", text));
    }
    return Integer.parseInt(text);
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%s orderly=%s", name, orderly);
  }
}
