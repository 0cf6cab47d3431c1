package dev.lanekeeper.localbroker;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;

/**
 * The servers' ports on 127.0.0.1.
 *
 * @param grpc the proxy's port, the only one that clients need
 * @param remoting the proxy's port for classic clients, if it has one
 * @param namesrv the NameServer's port, for mqadmin
 * @param brokers the brokers with their ports
 */
record Ports(int grpc, OptionalInt remoting, int namesrv, List<BrokerNode> brokers) {
  static final String LOOPBACK = "127.0.0.1";
  private static final int MAX_PORT = 65_535;

  static int parse(String text) {
    try {
      int port = Integer.parseInt(text);
      if (port > 0 && port <= MAX_PORT) {
        return port;
      }
    } catch (NumberFormatException e) {
      // The exception below reports the invalid number.
    }
    throw new IllegalArgumentException(
        String.format(Locale.ROOT, "\"%s\" is not a port; use 1 to %d", text, MAX_PORT));
  }

  /** Returns the socket address of a port on the loopback interface. */
  static InetSocketAddress loopback(int port) {
    try {
      return new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port);
    } catch (UnknownHostException e) {
      throw new IllegalStateException("127.0.0.1 was rejected as an IP address", e);
    }
  }

  String endpoints() {
    return LOOPBACK + ":" + grpc;
  }

  String namesrvAddress() {
    return LOOPBACK + ":" + namesrv;
  }

  /** Returns the address of the first broker. */
  String brokerAddress() {
    return brokers.getFirst().address();
  }
}
