package dev.lanekeeper.engine.internal.consumer;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.common.StallDetector;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.engine.ConsumerHealth;
import dev.lanekeeper.engine.ConsumerHealth.State;
import dev.lanekeeper.engine.internal.fault.FaultPoints;
import dev.lanekeeper.engine.internal.gate.Gate;
import dev.lanekeeper.engine.internal.gate.GateState;
import dev.lanekeeper.engine.internal.gate.Hindrance;
import dev.lanekeeper.engine.internal.lane.LaneScheduler;
import dev.lanekeeper.engine.internal.process.CrashDetection;
import dev.lanekeeper.engine.internal.process.Processing;
import dev.lanekeeper.engine.internal.receive.Receiver;
import dev.lanekeeper.engine.internal.schedule.Deadline;
import dev.lanekeeper.engine.internal.schedule.Threads;
import dev.lanekeeper.engine.internal.settings.ConsumerSettings;
import dev.lanekeeper.engine.internal.settings.DrainTime;
import dev.lanekeeper.engine.internal.settings.PoolSizes;
import dev.lanekeeper.engine.internal.shared.Member;
import dev.lanekeeper.engine.internal.store.group.GroupCounts;
import dev.lanekeeper.engine.internal.store.group.GroupState;
import dev.lanekeeper.engine.internal.telemetry.HeadOfLine;
import dev.lanekeeper.engine.internal.telemetry.Health;
import dev.lanekeeper.engine.internal.telemetry.LogEvent;
import dev.lanekeeper.engine.internal.telemetry.Summary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops one worker, which cannot be restarted. A stopping worker reports that it is not
 * ready, stops receiving, finishes its running messages, disconnects from the broker, completes its
 * maintenance, and ends its threads. Thread-safe.
 */
public final class WorkerRuntime {
  private static final Logger log = LoggerFactory.getLogger(WorkerRuntime.class);

  final ConsumerContext context;
  final Processing processing;
  final Membership membership;
  final LossDetection losses;
  final Housekeeping housekeeping;
  private final Gate gate;
  private final LaneScheduler lanes;
  private final Receiving receiving;
  private final StoredWork stored;
  private final HealthChecks checks;
  private final DrainTime drainTime;
  private final CompletableFuture<Throwable> fatalError;
  private boolean started;
  private boolean drained;
  private CompletableFuture<Boolean> halted = CompletableFuture.completedFuture(true);
  private volatile boolean stopped;
  private volatile @Nullable Deadline stopDeadline;

  /**
   * Creates a worker that is not started, and has written nothing.
   *
   * @param name the name under which the consumer's rows are stored
   */
  public static WorkerRuntime create(
      EngineContext engine,
      ConsumerDefinition consumer,
      String name,
      ConsumerSettings settings,
      SqlDatabase database) {
    boolean isAlone = engine.host().isDedicated() && engine.consumerCount() == 1;
    CompletableFuture<Throwable> fatalError = new CompletableFuture<>();
    Gate gate = new Gate();
    var context =
        new ConsumerContext(
            engine,
            consumer,
            settings,
            database,
            engine.shared().database(engine.host(), database),
            new Member(name, database.sessionSettings().mark().newId(), gate, engine::nanoTime),
            engine.shared().scheduler(),
            new Threads(isAlone ? "" : "lanekeeper-" + consumer.label() + "-"),
            new Monitoring(
                consumer,
                isAlone ? engine.registry() : tagged(engine.registry(), consumer.meterTags()),
                gate,
                engine::nanoTime),
            FaultPoints.ofThisProcess(),
            fatalError::complete);
    try {
      WorkerRuntime worker = new WorkerRuntime(context, fatalError);
      var unused = fatalError.thenAccept(worker::fail);
      return worker;
    } catch (RuntimeException failure) {
      release(context, Deadline.after(Duration.ZERO, context::nanoTime));
      throw failure;
    }
  }

  private WorkerRuntime(ConsumerContext context, CompletableFuture<Throwable> fatalError) {
    Monitoring monitoring = context.monitoring();
    Pipeline pipeline =
        Pipeline.create(
            context.engine(),
            context.definition(),
            context.name(),
            context.definition().handler(),
            context.settings(),
            context.database(),
            context.definition().kind().canShareTransactions()
                ? Listeners.of(monitoring.processEvents, monitoring.advice)
                : Listeners.of(monitoring.processEvents),
            monitoring.processingBreaker,
            context.faults(),
            context.member().id());
    this.context = context;
    this.gate = context.gate();
    this.fatalError = fatalError;
    this.drainTime =
        context.settings().drainTime(context.engine().requireBroker().requestTimeout());
    this.processing = pipeline.processing();
    this.membership = new Membership(context, pipeline);
    this.lanes = lanes(context, processing, membership.peers);
    this.losses = new LossDetection(context, pipeline, this::isDrained);
    this.receiving = new Receiving(context, pipeline, lanes, membership, losses.guard);
    this.stored = new StoredWork(context, pipeline, lanes);
    this.checks = new HealthChecks(context, pipeline, lanes, losses);
    this.housekeeping =
        new Housekeeping(
            context.scheduler(), gate, monitoring.processingBreaker, context.onFatal());
  }

  private static LaneScheduler lanes(
      ConsumerContext context, Processing processing, PeerWatch peers) {
    ConsumerSettings settings = context.settings();
    int batch = context.receiveSettings().batch().orElse(settings.mode().defaultBatch());
    return new LaneScheduler(
        context.name(),
        settings
            .lanes(context.connections())
            .with(
                context.engine().pool().share(PoolSizes.of(settings)),
                context.definition().kind().replacesHangingCalls(),
                keepsConnections(context)),
        processing,
        new CrashDetection(context::nanoTime, peers::crashed, batch),
        context.threads().handlers(settings.concurrency()),
        context.scheduler().timer(),
        context::nanoTime,
        context.onFatal());
  }

  /** A framework takes its connections itself, and an effect gives its own up during the call. */
  private static boolean keepsConnections(ConsumerContext context) {
    return !context.engine().host().isDedicated()
        && context.engine().transactions().isEmpty()
        && !(context.definition().handler() instanceof EffectHandler);
  }

  /** Returns the periodic tasks of all parts, in the order of their last steps. */
  List<Task> tasks() {
    return Stream.of(
            checks.tasks(stored::counts, membership.standby),
            receiving.tasks(),
            losses.tasks(),
            stored.tasks(),
            Cleanup.tasks(context, lanes),
            membership.tasks(receiving, this::status))
        .flatMap(List::stream)
        .toList();
  }

  private boolean isDrained() {
    return lanes.isHalted() && lanes.lanes() == 0 && !receiver().hasMessagesNearLimit();
  }

  private Heartbeat.Status status() {
    GateState state = gate.state(); // First, because a pause stops what is counted.
    // A rewind waits until paused workers are not busy.
    boolean isFinishing = receiver().hasUnstoredOffsets() || receiver().hasMessagesNearLimit();
    int finishing = state.isPaused() && isFinishing ? 1 : 0;
    int busy = lanes.busy() + Math.max(stored.requests.running(), housekeeping.runningInPause());
    return new Heartbeat.Status(state.has(Hindrance.PAUSED), busy + finishing, checks.report.get());
  }

  private static MeterRegistry tagged(MeterRegistry target, Tags tags) {
    CompositeMeterRegistry view = new CompositeMeterRegistry(target.config().clock());
    view.config().commonTags(tags);
    return view.add(target);
  }

  public synchronized void start() {
    if (started || isStopping()) {
      return;
    }
    started = true;
    losses.start();
    membership.join();
    processing.deferrals().refresh();
    receiving.start();
    checks.health.beat();
    gate.set(Hindrance.STARTING, false);
    context.monitoring().activity.receivingStarted();
    housekeeping.start(tasks());
    if (!context.engine().host().isDedicated()) {
      LogEvent.RECEIVING.line().log("receiving: {}", description());
    }
  }

  /**
   * Reports a fatal error and stops the worker. Stopping needs a new thread, because it waits for
   * the calling thread.
   */
  private void fail(Throwable error) {
    membership.heartbeat.markFailed();
    try {
      context.engine().onFatal().accept(error);
    } finally {
      context.threads().named("stop").newThread(this::stop).start();
    }
  }

  /**
   * Stops accepting messages, and returns the deadline for the whole shutdown. Does not wait for
   * running messages.
   */
  public synchronized Deadline beginStop() {
    if (stopDeadline == null) {
      stopDeadline = Deadline.after(drainTime.total(), context::nanoTime);
      gate.set(Hindrance.STOPPING, true);
      stored.requests.shutdown();
      receiving
          .handover
          .filter(handover -> started && !fatalError.isDone() && !lanes.isHalted())
          .ifPresentOrElse(this::haltAfter, this::halt);
    }
    return stopDeadline;
  }

  /**
   * Gives the handover three quarters of the time for messages. The rest is for running handlers.
   */
  private void haltAfter(Handover handover) {
    Deadline deadline =
        Deadline.after(drainTime.work().multipliedBy(3).dividedBy(4), context::nanoTime);
    receiving.receiver.holdQueues();
    halted =
        CompletableFuture.runAsync(
                () -> handover.finishDeferred(deadline), context.threads().onDemand("handover"))
            .orTimeout(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS)
            .handle(
                (finished, failure) -> {
                  halt();
                  return true;
                });
  }

  private void halt() {
    receiving.receiver.stopReceiving();
    lanes.stop();
  }

  /** Stops the worker unless it has stopped, and returns whether all its messages were finished. */
  public synchronized boolean stop() {
    if (stopped) {
      return drained;
    }
    Deadline deadline = beginStop();
    // Applications often shut down in response to an interrupt. Clear the flag while stopping, so
    // that the worker can still wait for its running messages.
    boolean interrupted = Thread.interrupted();
    try {
      drained = !started || drain(deadline);
    } catch (InterruptedException interruption) {
      interrupted = true;
    } finally {
      housekeeping.abort();
      release(context, deadline);
      stopped = true;
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
    if (!drained && !fatalError.isDone()) {
      LogEvent.CUT_OFF
          .line()
          .log(
              context
                  .definition()
                  .spelling()
                  .apply(
                      "some messages were not finished within --drain-timeout ({}): they are rolled back,"
                          + " and delivered again"),
              DurationText.of(drainTime.total()));
    }
    return drained;
  }

  /** Runs the shutdown steps. Each gets the remaining time, minus a reserve for the later steps. */
  private boolean drain(Deadline deadline) throws InterruptedException {
    halted.join();
    Duration half = drainTime.disconnectTimeout().dividedBy(2);
    Duration quarter = half.dividedBy(2);
    boolean finished =
        receiving.receiver.close(deadline.remainingMinus(drainTime.disconnectTimeout()), half);
    finished &= lanes.awaitIdle(finished ? deadline.remainingMinus(half) : Duration.ZERO);
    if (checks.health.isStarted()) {
      log.info(
          "disconnected from the broker{}",
          context.engine().host().isDedicated() ? "; closing the database" : "");
    }
    stored.requests.close(deadline.remainingMinus(quarter).dividedBy(2));
    housekeeping.stop(deadline.remainingMinus(quarter));
    if (processing.pendingWrites().size() > 0) {
      log.warn(
          "could not remove {} from the database; each still counts, although no handler ran",
          CountText.of(processing.pendingWrites().size(), "attempt"));
    }
    return finished && !receiving.order.hasUnstoredMessages();
  }

  /**
   * Ends the worker's threads, and removes its gauges from the meter registry, so that a restarted
   * consumer can register new ones.
   */
  private static void release(ConsumerContext context, Deadline deadline) {
    context.shared().leave(context.member());
    if (!context.engine().host().isDedicated()) {
      context.threads().close(deadline);
      MeterRegistry registry = context.monitoring().registry;
      registry.getMeters().stream().filter(Gauge.class::isInstance).forEach(registry::remove);
    }
  }

  public boolean isStopping() {
    return gate.has(Hindrance.STOPPING);
  }

  public ConsumerHealth snapshot() {
    GroupCounts counts = stored.counts();
    return new HealthSnapshot(
        state(),
        !fatalError.isDone() && checks.health.isAlive(),
        counts.groups().getOrDefault(GroupState.PARKED, 0L),
        counts.held(),
        counts.dead(),
        membership.pause.problem());
  }

  private State state() {
    if (fatalError.isDone()) {
      return State.FAILED;
    }
    return switch (gate.state().phase()) {
      case STOPPING -> stopped ? State.STOPPED : State.STOPPING;
      case STARTING -> State.STARTING;
      case PAUSED -> State.PAUSED;
      case OUTAGE -> State.OUTAGE;
      case FAILING, RECEIVING -> State.RECEIVING;
    };
  }

  /**
   * Returns whether the worker has no work left, and has received nothing for the given time. Call
   * this every {@link StallDetector#CHECK_INTERVAL}.
   */
  public boolean isIdleFor(Duration time) {
    // Ask the timer first, because it takes a missing call for a stall of the process.
    return receiving.idleTimer.isIdleFor(time)
        && lanes.lanes() == 0
        && receiving.receiver.isReceiving()
        && !receiving.order.hasUnstoredMessages()
        && receiving.order.storedCount() == 0
        && processing.deferrals().isEmpty()
        && gate.state().expectsMessages()
        && context.monitoring().activity.sinceDelivery() > time.toNanos();
  }

  /** Returns the groups whose messages have waited longest, in memory or in the database. */
  public HeadOfLine slowest() {
    return stored.slowest();
  }

  public Receiver receiver() {
    return receiving.receiver;
  }

  /** Runs work in the place of a handler, even while the worker is paused. */
  public void runAsHandler(Runnable work) {
    if (isStopping()) {
      work.run();
    } else {
      lanes.runAsHandler(work);
    }
  }

  public Health health() {
    return checks.health;
  }

  public Summary summary() {
    return context.monitoring().processEvents.summary();
  }

  /** Describes the receive mode (simple or push), topic, consumer group and proxy for the log. */
  public String description() {
    EngineContext engine = context.engine();
    return String.format(
        Locale.ROOT,
        "%s mode, topic %s, consumer group %s, %s",
        context.definition().transport().label(),
        context.topic(),
        context.definition().consumerGroup(),
        engine.deliversLocally() ? "no broker" : engine.requireBroker().endpoints());
  }
}
