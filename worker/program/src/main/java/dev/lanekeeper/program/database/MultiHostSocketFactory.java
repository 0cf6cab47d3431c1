package dev.lanekeeper.program.database;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.util.Properties;
import java.util.regex.Pattern;
import javax.net.SocketFactory;

/**
 * Gives each server of a URL such as {@code jdbc:postgresql://a,b/orders} its own connect timeout.
 * The driver uses one timeout for all servers, which leaves no time for {@code b} if {@code a}
 * drops packets. Stateless; public only so that the driver can instantiate it.
 */
public final class MultiHostSocketFactory extends SocketFactory {
  private static final Pattern MULTI_HOST_URL = Pattern.compile("^jdbc:postgresql://[^/?]*,");

  /**
   * The connect timeout per server. It allows for one lost packet, which is retransmitted after a
   * second.
   */
  private static final int CONNECT_TIMEOUT_MILLIS = 2000;

  /** How long new connections skip a server that did not respond. */
  private static final String HOST_RECHECK_SECONDS = "60";

  static boolean hasMultipleHosts(String url) {
    return MULTI_HOST_URL.matcher(url).find();
  }

  static void prepare(Properties properties) {
    properties.setProperty("socketFactory", MultiHostSocketFactory.class.getName());
    properties.setProperty("hostRecheckSeconds", HOST_RECHECK_SECONDS);
  }

  @Override
  public Socket createSocket() {
    return new Socket() {
      @Override
      public void connect(SocketAddress server, int sharedTimeout) throws IOException {
        try {
          super.connect(server, CONNECT_TIMEOUT_MILLIS);
        } catch (SocketTimeoutException timeout) {
          // Wrap the exception. After a SocketTimeoutException, the driver would retry the same
          // server without TLS.
          throw new IOException(server + " does not answer", timeout);
        }
      }
    };
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    return new Socket(host, port);
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress from, int fromPort)
      throws IOException {
    return new Socket(host, port, from, fromPort);
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    return new Socket(host, port);
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort)
      throws IOException {
    return new Socket(host, port, from, fromPort);
  }
}
