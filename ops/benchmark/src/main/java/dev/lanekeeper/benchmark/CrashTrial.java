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
import java.util.function.BooleanSupplier;

/** One case of the crash series: consumers under steady traffic, and a fault. Not thread-safe. */
final class CrashTrial {
  static final int MESSAGES_PER_SECOND = 10;

  private static final int MESSAGES_PER_READ = 2;
  private static final int CALM_SECONDS = 5;
  private static final Duration INTERVAL = Duration.ofMillis(50);
  private static final Duration TRAP_INTERVAL = Duration.ofMillis(2);

  private final Waits waits = new Waits();
  private final long start = System.nanoTime();
  private final Crash crash;
  private final ConsumerGroup group;
  private final Path traps;
  private final JavaProcess victim;
  private double nextSendAt;
  private int sent;

  /**
   * Starts the consumers of an empty group, and returns when each has run its handler.
   *
   * @param traps an empty folder
   */
  CrashTrial(Crash crash, ConsumerGroup group, Path traps) throws Exception {
    this.crash = crash;
    this.group = group;
    this.traps = traps;
    this.victim = group.startWithTrap(traps.resolve("victim"), 0);
    if (crash.fault != Crash.Fault.RESTART) {
      group.startWithTrap(traps.resolve("survivor"), 0);
      awaitHandler("survivor", INTERVAL);
    }
    awaitHandler("victim", INTERVAL);
  }

  /** Causes the fault after a delay, and returns the waits until the consumers have caught up. */
  Waits run(int delaySeconds) throws Exception {
    double due = now() + delaySeconds;
    sendUntil(() -> now() >= due, INTERVAL);
    awaitCalm();
    // Under heavy load, a consumer is always in a handler. An idle one would hold no message.
    awaitHandler("victim", TRAP_INTERVAL);
    switch (crash.fault) {
      case KILL -> group.kill(victim);
      case FREEZE -> victim.suspend();
      case RESTART -> restart();
    }
    waits.restart(now());
    awaitCalm();
    group.verify();
    return waits;
  }

  private void awaitHandler(String consumer, Duration interval) throws Exception {
    Path trap = Files.createFile(traps.resolve(consumer));
    sendUntil(() -> !Files.exists(trap), interval);
  }

  private void awaitCalm() throws Exception {
    sendUntil(() -> waits.calm(now()) >= CALM_SECONDS, INTERVAL);
  }

  private void restart() throws Exception {
    group.kill(victim);
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    group.startWithTrap(traps.resolve("successor"), port);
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
    nextSendAt = now();
    group.await(
        () -> {
          sendDueMessages();
          return condition.getAsBoolean();
        },
        interval);
  }

  private void sendDueMessages() throws Exception {
    for (double due = now(); nextSendAt <= due; nextSendAt += 1.0 / MESSAGES_PER_SECOND) {
      if (sent++ % MESSAGES_PER_READ == 0) {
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
