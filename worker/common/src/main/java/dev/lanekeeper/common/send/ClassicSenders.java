package dev.lanekeeper.common.send;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.ClassicClientVersion;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.tracing.MessageSpans;
import java.util.ServiceLoader;
import org.apache.rocketmq.client.apis.ClientConfiguration;

/**
 * Creates senders that need no proxy. The optional module {@code lanekeeper-pull} implements it
 * with RocketMQ's classic client. Implementations are thread-safe.
 */
public interface ClassicSenders {
  /**
   * Connects a sender.
   *
   * @throws ProgramException if the topic is not available
   */
  MessageSender sender(
      NameServers nameServers,
      ClientConfiguration configuration,
      ClientStart start,
      QueueSelector selector,
      MessageSpans spans);

  /**
   * Returns the implementation on the class path.
   *
   * @throws ProgramException if there is none
   */
  static ClassicSenders load() {
    ClassicClientVersion.requireSupported(ClassicSenders.class.getClassLoader());
    return ServiceLoader.load(ClassicSenders.class, ClassicSenders.class.getClassLoader())
        .findFirst()
        .orElseThrow(() ->
            new ProgramException(
                ErrorCategory.CONFIGURATION,
                "sending without a proxy needs the dependency dev.lanekeeper:lanekeeper-pull"));
  }
}
