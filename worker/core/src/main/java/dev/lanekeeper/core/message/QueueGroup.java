package dev.lanekeeper.core.message;

import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.config.CoreSettings;

/** Names the message group of all messages in one queue that were sent without a group. */
public final class QueueGroup {
  /**
   * The prefix of every such group's name. The names are stored in the database, so the prefix must
   * not change.
   */
  public static final String PREFIX = "lanekeeper:queue:";

  /**
   * The group of messages whose queue is unknown. Putting them all in one group preserves their
   * order, whichever queue they came from.
   */
  public static final String UNKNOWN = PREFIX + "unknown";

  /** The advice that operators see when messages are grouped by queue. */
  public static final Phrase ADVICE =
      Phrase.format(
          "A finer key, such as %s json:/orderId, gives more parallelism and parks fewer "
              + "messages after a failure",
          CoreSettings.GROUP_KEY);

  private QueueGroup() {}

  /** Returns the name of a queue's group. */
  public static String name(String broker, int queue) {
    return PREFIX + broker + ":" + queue;
  }

  /** Returns whether a message group stands for a queue. */
  public static boolean matches(String messageGroup) {
    return messageGroup.startsWith(PREFIX);
  }
}
