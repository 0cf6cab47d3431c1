package dev.lanekeeper.common.broker;

/**
 * Builds the {@code mqadmin} commands that error messages suggest. NAMESERVER and CLUSTER are
 * placeholders, because a gRPC client does not know them. Tested with RocketMQ 5.5.0.
 */
public final class Mqadmin {
  /** The recommended number of redeliveries, high enough that the proxy never dead-letters. */
  public static final int RETRIES = 10_000;

  private static final String CLUSTER = " -n NAMESERVER:9876 -c CLUSTER";

  private Mqadmin() {}

  /**
   * Returns the command that creates a FIFO topic. Do not suggest it for a topic in use: the
   * command changes the number of queues, and the proxy then refuses messages without a group.
   */
  public static String createTopic(String topic) {
    return "mqadmin updateTopic" + CLUSTER + " -t " + topic + " -r 16 -w 16 -a +message.type=FIFO";
  }

  /** Returns the command that makes a topic readable and writable, and keeps its queue counts. */
  public static String makeReadWrite(String topic) {
    return "mqadmin updateTopicPerm" + CLUSTER + " -t " + topic + " -p 6";
  }

  /** Returns the command that makes all N write queues of one broker readable. */
  public static String readAllQueues(String topic) {
    return "mqadmin updateTopic -n NAMESERVER:9876 -b BROKER:10911 -t " + topic + " -r N -w N -p 6";
  }

  public static String orderlyGroup(String group) {
    return "mqadmin updateSubGroup" + CLUSTER + " -g " + group + " -o true -r " + RETRIES;
  }

  /**
   * Returns the commands that create an ordered consumer group which starts at the first message.
   */
  public static String newGroup(String group, String topic) {
    return orderlyGroup(group)
        + "; then, so that it skips no message that was sent before: "
        + resetOffsetToStart(group, topic);
  }

  public static String resetOffsetToStart(String group, String topic) {
    return "mqadmin resetOffsetByTime -n NAMESERVER:9876 -g " + group + " -t " + topic + " -s 0";
  }

  public static String brokerSettings() {
    return "mqadmin getBrokerConfig -n NAMESERVER:9876 -c CLUSTER";
  }

  public static String listClusters() {
    return "mqadmin clusterList -n NAMESERVER:9876";
  }

  public static String deleteGroup(String group) {
    return "mqadmin deleteSubGroup" + CLUSTER + " -g " + group;
  }
}
