package dev.lanekeeper.spring.autoconfigure;

import dev.lanekeeper.engine.Lanekeeper;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/**
 * Starts the engine when the application is ready, and stops it before any bean is destroyed.
 * Thread-safe.
 */
final class LanekeeperLifecycle
    implements SmartLifecycle, ApplicationListener<ApplicationReadyEvent> {
  private final Lanekeeper engine;
  private final ApplicationContext context;
  private final boolean startsEngine;
  private final boolean keepsAlive;
  private CompletableFuture<Boolean> stopped = CompletableFuture.completedFuture(true);
  private volatile boolean ready;
  private volatile boolean running;

  /**
   * @param keepsAlive whether the JVM runs until the engine stops, as it does with a listener of
   *     rocketmq-spring. The engine's own threads are daemons
   */
  LanekeeperLifecycle(
      Lanekeeper engine, ApplicationContext context, boolean startsEngine, boolean keepsAlive) {
    this.keepsAlive = keepsAlive;
    this.engine = engine;
    this.context = context;
    this.startsEngine = startsEngine;
  }

  @Override
  public void onApplicationEvent(ApplicationReadyEvent event) {
    if (event.getApplicationContext().equals(context)) {
      ready = true;
      startEngineIfDue();
    }
  }

  /**
   * Returns false, so that the engine starts in the thread that publishes the {@link
   * ApplicationReadyEvent}. An exception from starting the engine then propagates to {@code
   * SpringApplication}.
   */
  @Override
  public boolean supportsAsyncExecution() {
    return false;
  }

  @Override
  public void start() {
    running = true;
    startEngineIfDue();
  }

  /** Holds no lock during the start, so that a stop can cancel it. */
  private void startEngineIfDue() {
    if (startsEngine && ready && running) {
      engine.start();
      if (!confirmStart()) {
        engine.stop();
      }
    }
  }

  /** Keeps the JVM alive if necessary. Returns false if a stop has come in the meantime. */
  private synchronized boolean confirmStart() {
    if (running && keepsAlive && stopped.isDone()) {
      stopped = new CompletableFuture<>();
      Thread.ofPlatform().name("lanekeeper-keep-alive").daemon(false).start(stopped::join);
    }
    return running;
  }

  @Override
  public void stop() {
    running = false;
    try {
      engine.stop();
    } finally {
      synchronized (this) {
        stopped.complete(true);
      }
    }
  }

  @Override
  public boolean isRunning() {
    return running;
  }
}
