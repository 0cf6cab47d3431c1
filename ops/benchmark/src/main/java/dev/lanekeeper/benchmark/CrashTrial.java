package dev.lanekeeper.benchmark;

import dev.lanekeeper.benchmark.environment.JavaProcess;
import dev.lanekeeper.benchmark.throughput.ConsumerGroup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;

/** One case of the crash series: consumers under steady traffic, and a fault. Not thread-safe. */
final class CrashTrial {
  static final int MESSAGES_PER_SECOND = 20;

  private static final int MESSAGES_PER_READ = 4;
  private static final int CALM_SECONDS = 5;
  private static final Duration INTERVAL = Duration.ofMillis(50);
  private static final Duration TRAP_INTERVAL = Duration.ofMillis(2);

  private final Waits waits = new Waits();
  private final Crash crash;
  private final ConsumerGroup group;
  private final Path traps;
  private final long start = System.nanoTime();
  private int sent;

  /** Takes a group without processes, and an empty folder. */
  CrashTrial(Crash crash, ConsumerGroup group, Path traps) {
    this.crash = crash;
    this.group = group;
    this.traps = traps;
  }

  /**
   * Returns the waits from the fault until the consumers have caught up.
   *
   * @param starting counts the trials whose consumers do not keep up yet
   * @param delaySeconds the time between the start of the last trial and the fault
   */
  Waits run(CountDownLatch starting, int delaySeconds) throws Exception {
    JavaProcess victim;
    try {
      victim = startConsumer("victim");
      if (crash.fault != Crash.Fault.RESTART) {
        startConsumer("survivor");
      }
      awaitCalm();
    } finally {
      starting.countDown();
    }
    sendUntil(() -> starting.getCount() == 0, INTERVAL);
    double due = now() + delaySeconds;
    sendUntil(() -> now() >= due, INTERVAL);
    awaitCalm();
    // Under heavy load, a consumer is always in a handler. An idle one would hold no message.
    awaitHandler("victim", TRAP_INTERVAL);
    switch (crash.fault) {
      case KILL -> group.kill(victim);
      case FREEZE -> victim.suspend();
      case RESTART -> restart(victim);
    }
    waits.restart(now());
    awaitCalm();
    group.verify();
    return waits;
  }

  private JavaProcess startConsumer(String name) throws Exception {
    JavaProcess process = group.start(Optional.of(traps.resolve(name)), 0);
    awaitHandler(name, INTERVAL);
    return process;
  }

  private void awaitHandler(String consumer, Duration interval) throws Exception {
    Path trap = Files.createFile(traps.resolve(consumer));
    sendUntil(() -> !Files.exists(trap), interval);
  }

  private void awaitCalm() throws Exception {
    sendUntil(() -> waits.calm(now()) >= CALM_SECONDS, INTERVAL);
  }

  private void restart(JavaProcess victim) throws Exception {
    group.kill(victim);
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    group.start(Optional.empty(), port);
    sendUntil(() -> isReady(port), INTERVAL);
  }

  private static boolean isReady(int port) {
    try {
      URI.create("http://127.0.0.1:" + port + "/readyz").toURL().openStream().close();
      return true;
    } catch (IOException notYet) {
      return false;
    }
  }

  private void sendUntil(BooleanSupplier condition, Duration interval) throws Exception {
    group.await(
        () -> {
          sendDueMessages();
          return condition.getAsBoolean();
        },
        interval);
  }

  private void sendDueMessages() throws Exception {
    for (double due = now() * MESSAGES_PER_SECOND; sent < due; sent++) {
      if (sent % MESSAGES_PER_READ == 0) {
        group
            .table()
            .entriesFrom(waits.lowestMissingNumber())
            .forEach(entry -> waits.seen(entry, now()));
      }
      waits.sent(group.topic().sendOne(), now());
    }
  }

  private double now() {
    return (System.nanoTime() - start) / 1e9;
  }
}
