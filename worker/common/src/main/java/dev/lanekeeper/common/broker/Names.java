package dev.lanekeeper.common.broker;

import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.common.settings.Problems;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Validates names of topics and consumer groups before they are sent to a server. The character %
 * is reserved for RocketMQ's internal names. Stateless.
 */
public final class Names {
  private static final String NAME = "[a-zA-Z0-9_-]{1,%d}";

  private static final int MAX_TOPIC_LENGTH = 127;
  private static final int MAX_GROUP_LENGTH = 120;

  /**
   * The maximum combined length of a topic name and a consumer group name before RocketMQ 5.4.0.
   * Those servers apply the length limit for topics to the retry topic {@code %RETRY%GROUP_TOPIC}
   * (apache/rocketmq#9480).
   */
  private static final int MAX_COMBINED_LENGTH_BEFORE_5_4 = MAX_TOPIC_LENGTH - "%RETRY%_".length();

  private static final Pattern TOPIC =
      Pattern.compile(String.format(Locale.ROOT, NAME, MAX_TOPIC_LENGTH));

  private Names() {}

  /** Returns whether a name is valid for a topic. */
  public static boolean isTopic(String name) {
    return TOPIC.matcher(name).matches();
  }

  /**
   * Validates a topic name.
   *
   * @param option the option to name in the error
   */
  public static void requireTopic(Problems problems, CharSequence option, String topic) {
    require(problems, option, topic, MAX_TOPIC_LENGTH);
  }

  /**
   * Validates the names of a topic and its consumer group.
   *
   * @param topicOption the option to name in an error about the topic
   * @param groupOption the option to name in an error about the group
   */
  public static void requireTopicAndGroup(
      Problems problems,
      CharSequence topicOption,
      String topic,
      CharSequence groupOption,
      String group) {
    requireTopic(problems, topicOption, topic);
    require(problems, groupOption, group, MAX_GROUP_LENGTH);
  }

  /** Returns whether the combined length of the names requires server 5.4.0 or newer. */
  public static boolean requiresServer54(String topic, String group) {
    return topic.length() + group.length() > MAX_COMBINED_LENGTH_BEFORE_5_4;
  }

  private static void require(Problems problems, CharSequence option, String name, int maxLength) {
    problems.require(
        name.matches(String.format(Locale.ROOT, NAME, maxLength)),
        Phrase.format("%s has to be 1 to %s letters, digits, - and _", option, maxLength));
  }
}
