package dev.lanekeeper.localbroker;

import java.util.List;
import java.util.Locale;

/**
 * A topic as it is written in options and commands: {@code NAME[:QUEUES[:normal]]}, by default FIFO
 * with eight queues.
 *
 * @param queues the number of read and write queues
 */
record TopicSpec(String name, int queues, TopicType type) {
  static final int DEFAULT_QUEUES = 8;
  private static final int MAX_QUEUES = 1024;

  TopicSpec {
    Names.check("topic", name);
    if (queues < 1 || queues > MAX_QUEUES) {
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "topic %s: from 1 to %d queues", name, MAX_QUEUES));
    }
  }

  static TopicSpec parse(String text) {
    List<String> parts = List.of(text.split(":", -1));
    if (parts.size() > 3) {
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "topic \"%s\": write NAME[:QUEUES[:normal]]", text));
    }
    return new TopicSpec(
        parts.get(0),
        parts.size() > 1 ? queues(parts.get(1)) : DEFAULT_QUEUES,
        parts.size() > 2 ? type(parts.get(2)) : TopicType.FIFO);
  }

  static int queues(String text) {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "queues \"%s\": write a whole number", text), e);
    }
  }

  private static TopicType type(String text) {
    return switch (text) {
      case "fifo" -> TopicType.FIFO;
      case "normal" -> TopicType.NORMAL;
      default ->
          throw new IllegalArgumentException(
              String.format(Locale.ROOT, "topic type \"%s\": write fifo or normal", text));
    };
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%s queues=%d type=%s", name, queues, type);
  }
}
