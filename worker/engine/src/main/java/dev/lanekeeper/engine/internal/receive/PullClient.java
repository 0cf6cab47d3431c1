package dev.lanekeeper.engine.internal.receive;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.NameServers;
import java.util.ServiceLoader;

/**
 * Creates the receiver of pull mode. The optional module {@code lanekeeper-pull} implements it with
 * RocketMQ's classic client. Implementations are thread-safe.
 */
public interface PullClient {

  /** The prefix of the instance name, by which workers recognize each other at the broker. */
  String INSTANCE_PREFIX = "lanekeeper-";

  /** Creates a receiver that is not started. */
  Receiver receiver(NameServers nameServers, Receiver.Parts parts, PullDispatcher dispatcher);

  /** Returns whether a client id, which has the form {@code IP@INSTANCE}, is that of a worker. */
  static boolean isWorker(String clientId) {
    return clientId.contains("@" + INSTANCE_PREFIX);
  }

  /**
   * Returns the implementation on the class path.
   *
   * @throws ProgramException if there is none
   */
  static PullClient load() {
    return ServiceLoader.load(PullClient.class, PullClient.class.getClassLoader())
        .findFirst()
        .orElseThrow(
            () ->
                new ProgramException(
                    ExitCode.CONFIGURATION,
                    "pull mode needs the dependency dev.lanekeeper:lanekeeper-pull"));
  }
}
