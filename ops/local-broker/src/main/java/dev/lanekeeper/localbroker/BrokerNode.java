package dev.lanekeeper.localbroker;

import java.nio.file.Path;

/**
 * The identity of one broker in this process. Immutable.
 *
 * @param number the broker's number, starting at 1
 * @param port the broker's port; RocketMQ also listens on {@code port - 2}
 */
record BrokerNode(int number, int port) {
  String name() {
    return BrokerSettings.BROKER_NAME + suffix(number);
  }

  String address() {
    return Ports.LOOPBACK + ":" + port;
  }

  Path store(DataFolder folder) {
    return store(folder, number);
  }

  /** Returns the folder of the messages and offsets of the broker with the given number. */
  static Path store(DataFolder folder, int number) {
    return folder.path().resolve("store" + suffix(number));
  }

  private static String suffix(int number) {
    return number == 1 ? "" : "-" + number;
  }
}
