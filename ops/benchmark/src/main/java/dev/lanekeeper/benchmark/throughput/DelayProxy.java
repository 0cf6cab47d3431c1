package dev.lanekeeper.benchmark.throughput;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * Stands between a consumer and its database, and delays and counts round trips. A round trip
 * begins with the first bytes that the client sends after a response. Thread-safe.
 */
final class DelayProxy implements AutoCloseable {

  private final ServerSocket server = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final LongAdder roundTrips = new LongAdder();
  private final int databasePort;
  private final Duration delay;

  DelayProxy(int databasePort, Duration delay) throws IOException {
    this.databasePort = databasePort;
    this.delay = delay;
    threads.execute(this::accept);
  }

  int port() {
    return server.getLocalPort();
  }

  long roundTrips() {
    return roundTrips.sum();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = server.accept();
        Socket database = new Socket(InetAddress.getLoopbackAddress(), databasePort);
        AtomicBoolean answered = new AtomicBoolean(true);
        threads.execute(() -> copy(client, database, () -> request(answered)));
        threads.execute(() -> copy(database, client, () -> answered.set(true)));
      }
    } catch (IOException closed) {
      threads.shutdown();
    }
  }

  private void request(AtomicBoolean answered) {
    if (answered.getAndSet(false)) {
      roundTrips.increment();
      LockSupport.parkNanos(delay.toNanos());
    }
  }

  private static void copy(Socket from, Socket to, Runnable beforeWrite) {
    byte[] buffer = new byte[1 << 16];
    try (from;
        to) {
      to.setTcpNoDelay(true);
      for (int length; (length = from.getInputStream().read(buffer)) > 0; ) {
        beforeWrite.run();
        to.getOutputStream().write(buffer, 0, length);
      }
    } catch (IOException ended) {
      // One side has closed its connection, which ends the other too.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
