package dev.lanekeeper.localbroker;

import java.time.Duration;

/**
 * The shutdown hook that closes the servers. The JVM exits afterwards, even though RocketMQ leaves
 * non-daemon threads running.
 */
final class ShutdownHook implements Runnable {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private final Servers servers;

  ShutdownHook(Servers servers) {
    this.servers = servers;
  }

  @Override
  public void run() {
    Thread closing = new Thread(this::close, "close");
    closing.start();
    try {
      closing.join(TIMEOUT.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (closing.isAlive()) {
      System.err.println(
          "local-broker: did not stop cleanly within "
              + TIMEOUT.toSeconds()
              + " s; the next start recovers the data");
    }
  }

  private void close() {
    try {
      servers.close();
    } catch (Exception e) {
      System.err.println("local-broker: did not stop cleanly: " + e);
    }
  }
}
