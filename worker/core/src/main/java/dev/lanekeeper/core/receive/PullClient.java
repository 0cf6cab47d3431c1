package dev.lanekeeper.core.receive;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.ClassicClientVersion;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.core.schedule.Scheduler;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;

/**
 * Creates the receiver of pull mode. The optional module {@code lanekeeper-pull} implements it with
 * RocketMQ's classic client. Implementations are thread-safe.
 */
public interface PullClient {

  /** The prefix of the instance name, by which workers recognize each other at the broker. */
  String INSTANCE_PREFIX = "lanekeeper-";

  /**
   * Where and what a worker pulls. Immutable.
   *
   * @param subscriptions the filters of all topics that this process receives with the group
   * @param self the id of this worker in the database
   * @param maxBytes the limit on the bodies of received messages that are in memory
   */
  record Settings(
      ReceiveSettings receiving,
      ClientConfiguration client,
      ClientStart start,
      NameServers nameServers,
      Map<String, FilterExpression> subscriptions,
      String self,
      long maxBytes) {}

  /**
   * Creates a receiver of one topic that is not started.
   *
   * @param gone returns the ids of the workers whose queues may be taken over; does not block
   */
  Receiver receiver(
      Settings settings,
      PullDispatcher dispatcher,
      ReceiveEvents events,
      Supplier<Set<String>> gone,
      Scheduler scheduler,
      Consumer<Throwable> onFatal);

  /** Returns whether a client id, which has the form {@code IP@INSTANCE}, is that of a worker. */
  static boolean isWorker(String clientId) {
    return clientId.contains("@" + INSTANCE_PREFIX);
  }

  /** Returns the prefix of the instance name of the clients that receive or send a topic. */
  static String instancePrefix(String topic) {
    return INSTANCE_PREFIX + topic + "#";
  }

  /** Returns whether a client id is that of a worker that receives the topic. */
  static boolean isWorkerOf(String clientId, String topic) {
    return clientId.contains("@" + instancePrefix(topic));
  }

  /**
   * Returns the implementation on the class path.
   *
   * @throws ProgramException if there is none, or the classic client is not supported
   */
  static PullClient load() {
    ClassicClientVersion.requireSupported(PullClient.class.getClassLoader());
    return ServiceLoader.load(PullClient.class, PullClient.class.getClassLoader())
        .findFirst()
        .orElseThrow(() ->
            new ProgramException(
                ErrorCategory.CONFIGURATION,
                "pull mode needs the dependency dev.lanekeeper:lanekeeper-pull"));
  }
}
