package dev.lanekeeper.program.broker;

/**
 * RocketMQ's command line, as messages name it. NAMESERVER and CLUSTER stand for what a gRPC client
 * is not told. Each command was run against RocketMQ 5.5.0.
 */
public final class Mqadmin {
  /** Deliveries after the first: so many that no group ever runs out of them. */
  public static final int RETRIES = 10_000;

  private static final String CLUSTER = " -n NAMESERVER:9876 -c CLUSTER";

  private Mqadmin() {}

  /**
   * Returns the command that creates a FIFO topic. Never advise it for a topic in use: it changes
   * the number of queues, and the proxy then refuses messages without a group.
   */
  public static String createTopic(String topic) {
    return "mqadmin updateTopic" + CLUSTER + " -t " + topic + " -r 16 -w 16 -a +message.type=FIFO";
  }

  /** Lets clients read and write; keeps the queue numbers. */
  public static String openTopic(String topic) {
    return "mqadmin updateTopicPerm" + CLUSTER + " -t " + topic + " -p 6";
  }

  public static String orderlyGroup(String group) {
    return "mqadmin updateSubGroup" + CLUSTER + " -g " + group + " -o true -r " + RETRIES;
  }

  /** Creates a consumer group that skips nothing, whatever was sent before its first receive. */
  public static String newGroup(String group, String topic) {
    return orderlyGroup(group)
        + "; then, so that it skips no message that was sent before: "
        + fromTheBeginning(group, topic);
  }

  public static String fromTheBeginning(String group, String topic) {
    return "mqadmin resetOffsetByTime -n NAMESERVER:9876 -g " + group + " -t " + topic + " -s 0";
  }

  public static String brokerSettings() {
    return "mqadmin getBrokerConfig -n NAMESERVER:9876 -c CLUSTER";
  }

  public static String versions() {
    return "mqadmin clusterList -n NAMESERVER:9876";
  }
}
