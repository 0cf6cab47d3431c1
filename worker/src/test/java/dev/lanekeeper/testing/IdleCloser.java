package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A server that closes an idle connection just as the next request arrives, without reading that
 * request. Thread-safe.
 */
public final class IdleCloser implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final AtomicInteger requests = new AtomicInteger();

  public IdleCloser() throws IOException {
    Thread thread = new Thread(this::serve, "idle-closer");
    thread.setDaemon(true);
    thread.start();
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.getLocalPort() + "/");
  }

  /** Returns the number of requests that were read and answered. */
  public int requests() {
    return requests.get();
  }

  private void serve() {
    while (!server.isClosed()) {
      try (Socket connection = server.accept()) {
        answer(connection);
      } catch (IOException gone) {
        // The client has disconnected, or this server is being closed.
      }
    }
  }

  private void answer(Socket connection) throws IOException {
    InputStream in = new BufferedInputStream(connection.getInputStream(), 1);
    String head = head(in).toLowerCase(Locale.ROOT);
    in.readNBytes(Integer.parseInt(head.replaceAll("(?s).*content-length: *(\\d+).*", "$1")));
    requests.incrementAndGet();
    boolean isLast = head.contains("connection: close");
    String answer = "HTTP/1.1 204 Done\r\n" + (isLast ? "Connection: close\r\n" : "") + "\r\n";
    connection.getOutputStream().write(answer.getBytes(US_ASCII));
    if (!isLast) {
      in.read(); // The rest stays unread, so that the client sees a reset.
    }
  }

  private static String head(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = in.read();
      if (next < 0) {
        throw new IOException("no request");
      }
      head.append((char) next);
    }
    return head.toString();
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
