package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A server that starts each response immediately, and then sends one byte every few milliseconds
 * until the client disconnects. Thread-safe.
 */
public final class SlowResponseServer implements AutoCloseable {
  private static final int INTERVAL_MS = 20;

  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final CountDownLatch closing = new CountDownLatch(1);
  private final AtomicInteger requests = new AtomicInteger();
  private final byte[] prefix;
  private final AtomicInteger connections = new AtomicInteger();

  /** Starts a server whose responses begin with the given prefix. */
  public SlowResponseServer(String prefix) throws IOException {
    this.prefix = prefix.getBytes(US_ASCII);
    start(this::serve);
  }

  private static void start(Runnable work) {
    Thread thread = new Thread(work, "drip");
    thread.setDaemon(true);
    thread.start();
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.getLocalPort() + "/");
  }

  /** Returns the number of requests received. */
  public int requests() {
    return requests.get();
  }

  /** Returns whether a client is still connected. */
  public boolean isInUse() {
    return connections.get() > 0;
  }

  private void serve() {
    while (!server.isClosed()) {
      try {
        Socket socket = server.accept();
        start(() -> respond(socket));
      } catch (IOException end) {
        // This server is being closed.
      }
    }
  }

  private void respond(Socket socket) {
    connections.incrementAndGet();
    try (socket) {
      if (socket.getInputStream().read() < 0) {
        return;
      }
      requests.incrementAndGet();
      OutputStream out = socket.getOutputStream();
      out.write(prefix);
      while (!closing.await(INTERVAL_MS, TimeUnit.MILLISECONDS)) {
        out.write('.');
        out.flush();
      }
    } catch (IOException | InterruptedException disconnected) {
      // The client has disconnected.
    } finally {
      connections.decrementAndGet();
    }
  }

  @Override
  public void close() throws IOException {
    closing.countDown();
    server.close();
  }
}
