package dev.lanekeeper.core.consumer;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.common.StallDetector;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.common.tracing.MessageSpans;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.fault.FaultPoints;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.process.CrashDetection;
import dev.lanekeeper.core.process.HandlerWatchdog;
import dev.lanekeeper.core.process.Listeners;
import dev.lanekeeper.core.process.Processing;
import dev.lanekeeper.core.process.ProcessingScope;
import dev.lanekeeper.core.process.SuspectSlot;
import dev.lanekeeper.core.receive.Receiver;
import dev.lanekeeper.core.receive.RecentDeliveries;
import dev.lanekeeper.core.receive.order.OffsetExemption;
import dev.lanekeeper.core.restore.LossSettings;
import dev.lanekeeper.core.restore.QueueHistory;
import dev.lanekeeper.core.schedule.Deadline;
import dev.lanekeeper.core.schedule.Scheduler;
import dev.lanekeeper.core.schedule.Threads;
import dev.lanekeeper.core.schedule.TimeSource;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.settings.DrainTime;
import dev.lanekeeper.core.settings.PoolSizes;
import dev.lanekeeper.core.shared.Host;
import dev.lanekeeper.core.shared.Member;
import dev.lanekeeper.core.shared.SharedDatabase;
import dev.lanekeeper.core.shared.SharedPool;
import dev.lanekeeper.core.shared.SharedRuntime;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.group.GroupCounts;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.telemetry.ConsumerEvents;
import dev.lanekeeper.core.telemetry.FailureReport;
import dev.lanekeeper.core.telemetry.HeadOfLine;
import dev.lanekeeper.core.telemetry.Health;
import dev.lanekeeper.core.telemetry.HealthReport;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.core.telemetry.Metric;
import dev.lanekeeper.core.telemetry.ProcessEvents;
import dev.lanekeeper.core.telemetry.Summary;
import dev.lanekeeper.core.trace.MessageTraces;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;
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

  final SharedDatabase shared;
  final Membership membership;
  final LossDetection losses;
  final Housekeeping housekeeping;
  private final ConsumerDefinition consumer;
  private final Member member;
  private final SqlDatabase database;
  private final TimeSource time;
  private final Threads threads;
  private final Monitoring monitoring;
  private final Routine routine;
  private final Processing processing;
  private final List<Feature> features;
  private final List<Task> tasks;
  private final boolean isDedicated;
  private final Consumer<Throwable> onFatal;
  private final Gate gate = new Gate();
  private final LaneScheduler lanes;
  private final Receiving receiving;
  private final GateControl gateControl;
  private final Optional<Handover> handover;
  private final StoredWork stored;
  private final BrokerChecks brokerChecks;
  private final WaitWatch waits;
  private final HealthReport report;
  private final DrainTime drainTime;
  private final CompletableFuture<Throwable> fatalError = new CompletableFuture<>();
  private boolean started;
  private boolean drained;
  private CompletableFuture<Boolean> halted = CompletableFuture.completedFuture(true);
  private volatile boolean stopped;
  private volatile @Nullable Deadline stopDeadline;

  /**
   * Creates a worker that is not started, and has written nothing.
   *
   * @param consumer has all defaults that depend on the database
   * @param name the name under which the consumer's rows are stored
   * @param handlerJdbi the source of the transactions in which the handler runs
   * @param onFatal learns of an error that stops the worker
   */
  public WorkerRuntime(
      ConsumerDefinition consumer,
      String name,
      SqlDatabase database,
      Jdbi handlerJdbi,
      Host host,
      SharedPool pool,
      SharedRuntime runtime,
      MeterRegistry registry,
      MessageSpans spans,
      List<Feature> features,
      Consumer<Throwable> onFatal) {
    ConsumerSettings settings = consumer.settings();
    Scheduler scheduler = runtime.scheduler();
    FaultPoints faults = FaultPoints.ofThisProcess();
    boolean isAlone = host.isDedicated() && consumer.consumerCount() == 1;
    this.consumer = consumer;
    this.database = database;
    this.features = features;
    this.onFatal = onFatal;
    this.isDedicated = host.isDedicated();
    this.time = runtime.time();
    this.drainTime = settings.drainTime(consumer.requireBroker().requestTimeout());
    this.shared = runtime.database(host, database);
    this.member = new Member(name, database.sessionSettings().mark().newId(), gate, time::nanoTime);
    this.threads = new Threads(isAlone ? "" : "lanekeeper-" + consumer.label() + "-");
    this.monitoring =
        new Monitoring(
            consumer,
            isAlone ? registry : tagged(registry, consumer.meterTags()),
            gate,
            time::nanoTime);
    this.routine = new Routine(monitoring.activity, member, shared);
    this.housekeeping = new Housekeeping(scheduler, gate, monitoring.processingBreaker, this::fail);
    try {
      ConsumerEvents events = monitoring.consumerEvents;
      ConsumerRules rules =
          WorkerRules.resolve(database.jdbi(), name, settings.consumerRules(), consumer.spelling());
      var traces = new MessageTraces(spans, consumer.consumerGroup());
      var scope =
          new WorkerScope(
              consumer,
              member,
              database,
              scheduler,
              threads,
              traces,
              faults,
              new RecentDeliveries(time::nanoTime),
              this::fail);
      this.processing = processing(scope, rules, handlerJdbi, runtime.suspects());
      this.membership =
          new Membership(
              consumer,
              member,
              database,
              shared,
              processing.waiting(),
              rules,
              processing.rules().onUnknownEffect(),
              host.handlerBuild(consumer.topic()),
              events,
              time);
      this.lanes = lanes(pool, handlerJdbi, scheduler);
      this.losses =
          new LossDetection(
              consumer,
              member,
              database,
              handlerJdbi,
              this::isDrained,
              events,
              monitoring.brokerEvents,
              routine,
              time);
      this.receiving = receiving(scope);
      this.gateControl =
          new GateControl(
              scope,
              receiving.receiver,
              lanes,
              membership,
              processing.pendingWrites(),
              monitoring.receiveBreaker,
              monitoring.processingBreaker);
      this.handover = settings.mode().ownsQueues() ? Optional.of(handover()) : Optional.empty();
      this.stored =
          new StoredWork(
              member,
              shared.polling(),
              processing.deferrals(),
              processing.waiting(),
              processing.gapTimeout(),
              processing.pendingWrites(),
              lanes,
              events,
              routine);
      this.brokerChecks =
          new BrokerChecks(
              consumer,
              member,
              database.jdbi(),
              losses,
              scope.deliveries(),
              events,
              monitoring.brokerEvents,
              routine,
              time);
      this.waits =
          new WaitWatch(
              member, shared.polling(), lanes, brokerChecks::longestWait, stored::counts, time);
      this.report = report();
      registerGauges();
      this.tasks = collectTasks();
    } catch (RuntimeException failure) {
      release(Deadline.after(Duration.ZERO, time::nanoTime));
      throw failure;
    }
  }

  public Processing processing() {
    return processing;
  }

  private Processing processing(
      WorkerScope scope, ConsumerRules rules, Jdbi handlerJdbi, SuspectSlot suspects) {
    String name = member.consumerGroup();
    return Processing.of(
        new ProcessingScope(
            database.jdbi(),
            handlerJdbi,
            Dialect.of(database.product()),
            member.id(),
            consumer.kind().canShareTransactions()
                ? Listeners.of(monitoring.processEvents, monitoring.advice)
                : Listeners.of(monitoring.processEvents),
            scope.faults(),
            time::nanoTime),
        consumer.settings().processing(name, consumer.handler(), rules.sequences()),
        new Decoder(name, rules.keys()),
        consumer.handler(),
        monitoring.processingBreaker,
        scope.traces(),
        suspects);
  }

  public LaneScheduler lanes() {
    return lanes;
  }

  private LaneScheduler lanes(SharedPool pool, Jdbi handlerJdbi, Scheduler scheduler) {
    ConsumerSettings settings = consumer.settings();
    int receiveSize =
        consumer.receiveSettings().receiveSize().orElse(settings.mode().defaultReceiveSize());
    // A framework takes its connections itself, and an effect gives its own up during the call.
    boolean keepsConnections =
        !isDedicated
            && handlerJdbi.equals(database.jdbi())
            && !(consumer.handler() instanceof EffectHandler);
    return new LaneScheduler(
        member.consumerGroup(),
        settings
            .lanes(consumer.connections(database))
            .with(
                pool.share(PoolSizes.of(settings)),
                consumer.kind().replacesHangingCalls(),
                keepsConnections),
        processing,
        new CrashDetection(time::nanoTime, membership.peers::crashed, receiveSize),
        threads.handlers(settings.concurrency()),
        scheduler.timer(),
        time::nanoTime,
        this::fail);
  }

  private Receiving receiving(WorkerScope scope) {
    Decoder decoder = processing.processor().decoder();
    return new Receiving(
        scope,
        lanes,
        new QueueHistory(database.jdbi(), losses.guard, decoder, monitoring.consumerEvents),
        new OffsetExemption(decoder, processing.rules().sequences()),
        membership.peers::gone,
        monitoring.brokerEvents,
        monitoring.receiveBreaker);
  }

  private Handover handover() {
    return new Handover(
        member.consumerGroup(),
        database.reading(),
        membership.heartbeat,
        lanes,
        processing.deferrals(),
        receiver());
  }

  private HealthReport report() {
    return new HealthReport(
        monitoring.outages,
        new FailureReport(processing.failureRun(), ProcessInfo.host(), processing.rules()),
        gate,
        brokerChecks.brokers,
        brokerChecks::backlog,
        brokerChecks::unreadQueues,
        () ->
            processing.deferrals().reachedLimit(consumer.settings().get(CoreSettings.MAX_DEFERRED)),
        processing.watchdog(),
        monitoring.advice);
  }

  private void registerGauges() {
    MeterRegistry registry = monitoring.registry;
    Metric.UNORDERED_STORED.gauge(registry, receiving.order::storedCount);
    Metric.UNFINISHED_OLDEST.gauge(registry, waits::oldestSeconds);
    ProcessEvents.registerGauges(
        registry, processing.deferrals(), processing.watchdog(), lanes::lanes, lanes::busy);
  }

  private HandlerChecks handlerChecks() {
    return new HandlerChecks(
        member,
        shared.polling(),
        processing.failureRun(),
        report.failures(),
        processing.watchdog(),
        HandlerWatchdog.Limits.of(consumer.settings().get(CoreSettings.HANDLER_TIMEOUT)),
        monitoring.health,
        lanes,
        time);
  }

  /** Returns the periodic tasks of all parts, in the order of their last steps. */
  private List<Task> collectTasks() {
    return Stream.of(
            handlerChecks().tasks(stored::counts),
            brokerChecks.tasks(),
            gateControl.tasks(),
            receiving.tasks(),
            losses.tasks(),
            stored.tasks(),
            waits.tasks(),
            features.stream().flatMap(feature -> feature.tasks(this).stream()).toList(),
            Cleanup.tasks(
                consumer, member, database, lanes, monitoring.consumerEvents, routine, time),
            membership.tasks(
                receiver(),
                handover,
                processing.renewals(),
                processing.pendingWrites(),
                this::status))
        .flatMap(List::stream)
        .toList();
  }

  List<Task> tasks() {
    return tasks;
  }

  private boolean isDrained() {
    return lanes.isHalted() && lanes.lanes() == 0 && !receiver().hasMessagesNearLimit();
  }

  private Heartbeat.Status status() {
    // Each of these can start work for the next, so they are read in this order.
    Optional<Instant> pause = gateControl.enforcedPause().filter(_ -> receiver().isDrained());
    int busy = lanes.busy() + housekeeping.running();
    return new Heartbeat.Status(
        gate.has(Hindrance.PAUSED),
        busy,
        report.get().with(waits.report()).confirming(pause.filter(_ -> busy == 0)));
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
    gateControl.start();
    monitoring.health.beat();
    gate.set(Hindrance.STARTING, false);
    monitoring.activity.receivingStarted();
    housekeeping.start(tasks());
    if (!isDedicated) {
      LogEvent.RECEIVING.line().log("receiving: {}", description());
    }
  }

  /**
   * Reports a fatal error and stops the worker. Stopping needs a new thread, because it waits for
   * the calling thread.
   */
  public void fail(Throwable error) {
    if (!fatalError.complete(error)) {
      return;
    }
    membership.heartbeat.markFailed();
    try {
      onFatal.accept(error);
    } finally {
      threads.named("stop").newThread(this::stop).start();
    }
  }

  /**
   * Stops accepting messages, and returns the deadline for the whole shutdown. Does not wait for
   * running messages.
   */
  public synchronized Deadline beginStop() {
    if (stopDeadline == null) {
      stopDeadline = Deadline.after(drainTime.total(), time::nanoTime);
      gate.set(Hindrance.STOPPING, true);
      handover
          .filter(_ -> started && !fatalError.isDone() && !lanes.isHalted())
          .ifPresentOrElse(this::haltAfter, this::halt);
    }
    return stopDeadline;
  }

  /**
   * Gives the handover three quarters of the time for messages. The rest is for running handlers.
   */
  private void haltAfter(Handover handover) {
    Deadline deadline =
        Deadline.after(drainTime.work().multipliedBy(3).dividedBy(4), time::nanoTime);
    receiving.receiver.holdQueues();
    halted =
        CompletableFuture.runAsync(
                () -> handover.finishDeferred(deadline), threads.onDemand("handover"))
            .orTimeout(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS)
            .handle((_, _) -> {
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
      release(deadline);
      stopped = true;
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
    stored.logDeferred();
    if (!drained && !fatalError.isDone()) {
      LogEvent.CUT_OFF
          .line()
          .log(
              consumer
                  .spelling()
                  .format(
                      "some messages were not finished within %s ({}): they are rolled back, and delivered again",
                      CoreSettings.DRAIN_TIMEOUT),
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
    if (monitoring.health.isStarted()) {
      log.info("disconnected from the broker{}", isDedicated ? "; closing the database" : "");
    }
    for (Feature feature : features) {
      feature.stop(deadline.remainingMinus(quarter).dividedBy(2));
    }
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
  private void release(Deadline deadline) {
    shared.leave(member);
    if (!isDedicated) {
      threads.close(deadline);
      MeterRegistry registry = monitoring.registry;
      registry.getMeters().stream().filter(Gauge.class::isInstance).forEach(registry::remove);
    }
  }

  public boolean isStopping() {
    return gate.has(Hindrance.STOPPING);
  }

  public boolean hasStopped() {
    return stopped;
  }

  public boolean hasFailed() {
    return fatalError.isDone();
  }

  /** Returns the reason of a pause that no operator has asked for. */
  public Optional<String> problem() {
    return membership.pause.problem();
  }

  /** Returns the counts of blocked groups and stored messages, as last read from the database. */
  public GroupCounts counts() {
    return stored.counts();
  }

  public ConsumerDefinition definition() {
    return consumer;
  }

  public Member member() {
    return member;
  }

  public SqlDatabase database() {
    return database;
  }

  public Routine routine() {
    return routine;
  }

  public ConsumerEvents events() {
    return monitoring.consumerEvents;
  }

  public LossSettings lossSettings() {
    return losses.guard.settings();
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
        && monitoring.activity.sinceDelivery() > time.toNanos();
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
    return monitoring.health;
  }

  public Summary summary() {
    return monitoring.processEvents.summary();
  }

  /** Describes the receive mode, topic, consumer group and proxy for the log. */
  public String description() {
    return String.format(
        Locale.ROOT,
        "%s mode, topic %s, consumer group %s, %s",
        consumer.transport().label(),
        consumer.topic(),
        consumer.consumerGroup(),
        consumer.transport() instanceof Transport.Local
            ? "no broker"
            : consumer.requireBroker().endpoints());
  }
}
