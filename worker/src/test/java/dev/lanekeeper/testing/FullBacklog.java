package dev.lanekeeper.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/**
 * A server socket with a full accept backlog. Connection attempts get no response, as if the host
 * were down. Not thread-safe.
 */
public final class FullBacklog implements AutoCloseable {
  private static final int CONNECT_TIMEOUT_MS = 200;
  private static final int MAX_CONNECTIONS = 64;

  private final ServerSocket server;
  private final List<Socket> waiting = new ArrayList<>();

  public FullBacklog() throws IOException {
    server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    for (int i = 0; i < MAX_CONNECTIONS; i++) {
      Socket socket = new Socket();
      waiting.add(socket);
      try {
        socket.connect(address(), CONNECT_TIMEOUT_MS);
      } catch (SocketTimeoutException full) {
        return;
      }
    }
    throw new IllegalStateException("the backlog takes more than " + MAX_CONNECTIONS);
  }

  private InetSocketAddress address() {
    return new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.getLocalPort() + "/");
  }

  @Override
  public void close() throws IOException {
    for (Socket socket : waiting) {
      socket.close();
    }
    server.close();
  }
}
