package dev.lanekeeper.worker.cli;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.StallDetector;
import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.common.jdbc.SessionMark;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.consumer.ProcessInfo;
import dev.lanekeeper.core.consumer.WorkerRuntime;
import dev.lanekeeper.core.schedule.Deadline;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.shared.Host;
import dev.lanekeeper.core.store.consumer.HandlerBuild;
import dev.lanekeeper.core.telemetry.HeadOfLine;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.core.telemetry.Summary;
import dev.lanekeeper.engine.LanekeeperException;
import dev.lanekeeper.engine.internal.runtime.ApiFailures;
import dev.lanekeeper.engine.internal.runtime.EngineBuilder;
import dev.lanekeeper.engine.internal.runtime.EngineRuntime;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.EmbeddedServer;
import dev.lanekeeper.worker.config.LifecycleOptions;
import dev.lanekeeper.worker.handler.http.HttpProvider;
import dev.lanekeeper.worker.monitor.HandlerMeters;
import dev.lanekeeper.worker.monitor.HttpEndpoints;
import dev.lanekeeper.worker.monitor.Registry;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the engine in {@code worker.jar}: provides its database, handles termination signals and
 * serves the monitoring endpoints. An instance can be run only once.
 */
final class WorkerProcess implements Host {
  private static final Logger log = LoggerFactory.getLogger(WorkerProcess.class);

  private final StopSignal stopSignal = new StopSignal();
  private final OwnJar jar = new OwnJar();
  private final Consumer<StopSignal> stopSource;
  private final Database database;
  private final String databaseFlags;
  private final LifecycleOptions lifecycle;
  private final Map<String, HandlerBuild> buildsByTopic;
  private final PrometheusMeterRegistry registry;
  private final HandlerMeters handlerMeters;

  /** The exit code and statistics of a worker that has stopped. */
  record Result(ExitCode exitCode, Summary summary) {}

  WorkerProcess(
      Database database,
      String databaseFlags,
      LifecycleOptions lifecycle,
      Mode mode,
      Map<String, HandlerBuild> buildsByTopic,
      HandlerMeters handlerMeters,
      Consumer<StopSignal> stopSource) {
    this.stopSource = stopSource;
    this.database = database;
    this.databaseFlags = databaseFlags;
    this.lifecycle = lifecycle;
    this.buildsByTopic = Map.copyOf(buildsByTopic);
    this.handlerMeters = handlerMeters;
    this.registry =
        Registry.create(
            database.dataSource(), ProcessInfo.version(), mode.name().toLowerCase(Locale.ROOT));
  }

  /** Returns a builder for an engine that uses this process's resources. */
  EngineBuilder builder() {
    return new EngineBuilder(this).meterRegistry(registry).onFatalError(stopSignal::fail);
  }

  /** Runs the engine until it is stopped or idle, and closes the database. */
  Result run(EngineRuntime engine, String handlers) throws InterruptedException {
    try {
      List<WorkerRuntime> workers = engine.prepare();
      log.info("handlers: {}", handlers);
      Optional<EmbeddedServer> server = database.startServer();
      try {
        ExitCode exitCode = serve(engine, workers);
        return new Result(
            exitCode,
            workers.stream().map(WorkerRuntime::summary).reduce(Summary::plus).orElseThrow());
      } finally {
        server.ifPresent(EmbeddedServer::close);
      }
    } catch (LanekeeperException failure) {
      throw unwrap(failure);
    }
  }

  /** Returns the engine's own exception, whose category is finer than that of the public API. */
  private static RuntimeException unwrap(LanekeeperException failure) {
    if (failure.getCause() instanceof JdbiException cause) {
      return ApiFailures.explain(cause);
    }
    return failure.getCause() instanceof RuntimeException cause ? cause : failure;
  }

  /**
   * Runs the engine and the monitoring endpoints. The endpoints close after the database, so that
   * health probes are answered throughout the shutdown.
   */
  private ExitCode serve(EngineRuntime engine, List<WorkerRuntime> workers)
      throws InterruptedException {
    stopSource.accept(stopSignal);
    try (HttpEndpoints http =
        HttpEndpoints.open(
            lifecycle.httpHost(),
            lifecycle.httpPort(),
            () -> handlerMeters.appendTo(registry.scrape()),
            workers.stream().map(WorkerRuntime::health).toList(),
            () ->
                HeadOfLine.longest(
                    workers.stream().flatMap(worker -> worker.slowest().heads().stream())))) {
      engine.start();
      for (WorkerRuntime worker : workers) {
        LogEvent.RECEIVING
            .line()
            .log("receiving: {}; metrics at {}/metrics", worker.description(), http.url());
      }
      awaitEnd(engine, workers);

      if (jar.isOverwritten()) {
        log.error(
            "{} was overwritten; start the worker again, and replace jars with mv instead of cp",
            jar.path());
      }
      Optional<ProgramException> databaseFailure = database.permanentFailure();
      Deadline deadline = workers.getFirst().beginStop();
      boolean drained = engine.stop();
      new DatabaseShutdown(database).close(drained, deadline.remainingMinus(Duration.ZERO));
      log.info("the database is closed; closing the port {}", http.port());
      if (databaseFailure.isPresent()) {
        throw databaseFailure.get();
      }

      if (stopSignal.hasFailed() || jar.isOverwritten()) {
        return ExitCode.SOFTWARE;
      }
      return drained ? ExitCode.OK : ExitCode.TEMPORARY;
    }
  }

  private void awaitEnd(EngineRuntime engine, List<WorkerRuntime> workers)
      throws InterruptedException {
    Optional<Duration> untilIdle = lifecycle.untilIdle();
    while (!stopSignal.await(StallDetector.CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
      if (jar.isOverwritten() || database.permanentFailure().isPresent()) {
        return; // Only a restart helps.
      }
      if (untilIdle.isPresent()
          && areIdleFor(workers, untilIdle.get())
          && engine.isRelayIdleFor(untilIdle.get())) {
        LogEvent.STOPPING
            .line()
            .log("no message for {}: stopping", DurationText.of(untilIdle.get()));
        return;
      }
    }
  }

  private static boolean areIdleFor(List<WorkerRuntime> workers, Duration time) {
    boolean areIdle = true;
    for (WorkerRuntime worker : workers) {
      areIdle &= worker.isIdleFor(time); // Each worker must be asked in every interval.
    }
    return areIdle;
  }

  @Override
  public SqlDatabase database(ConsumerSettings settings, SessionMark mark) {
    return database.withOwnJdbi();
  }

  @Override
  public String databaseFlags() {
    return databaseFlags;
  }

  @Override
  public boolean isDedicated() {
    return true;
  }

  @Override
  public Optional<HandlerBuild> handlerBuild(String topic) {
    return Optional.ofNullable(buildsByTopic.get(topic));
  }

  @Override
  public ConsumerSettings withHandlerDefaults(String topic, ConsumerSettings settings) {
    return HttpProvider.withDefaults(settings, handlerBuild(topic).orElseThrow().names());
  }
}
