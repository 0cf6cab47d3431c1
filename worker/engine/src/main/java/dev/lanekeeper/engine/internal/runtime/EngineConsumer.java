package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.broker.ProbeResult;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.engine.ConsumerHealth;
import dev.lanekeeper.engine.LaneConsumer;
import dev.lanekeeper.engine.LanekeeperException;
import dev.lanekeeper.engine.Operations;
import dev.lanekeeper.engine.internal.admin.StartFrom;
import dev.lanekeeper.engine.internal.admin.StartOffsets;
import dev.lanekeeper.engine.internal.consumer.ConsumerDefinition;
import dev.lanekeeper.engine.internal.consumer.EngineContext;
import dev.lanekeeper.engine.internal.consumer.HealthSnapshot;
import dev.lanekeeper.engine.internal.consumer.Pipeline;
import dev.lanekeeper.engine.internal.consumer.WorkerRules;
import dev.lanekeeper.engine.internal.consumer.WorkerRuntime;
import dev.lanekeeper.engine.internal.doctor.CheckContext;
import dev.lanekeeper.engine.internal.doctor.Doctor;
import dev.lanekeeper.engine.internal.doctor.ReceiveHistory;
import dev.lanekeeper.engine.internal.fault.FaultPoints;
import dev.lanekeeper.engine.internal.message.KeyRules;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.process.ProcessListener;
import dev.lanekeeper.engine.internal.process.failure.CircuitBreaker;
import dev.lanekeeper.engine.internal.process.transaction.TrialTransaction;
import dev.lanekeeper.engine.internal.runtime.setup.HandlerSetUp;
import dev.lanekeeper.engine.internal.schema.Schema;
import dev.lanekeeper.engine.internal.settings.ConsumerSettings;
import dev.lanekeeper.engine.internal.settings.DoctorSettings;
import dev.lanekeeper.engine.internal.settings.EngineSetting;
import dev.lanekeeper.engine.internal.settings.PoolSizes;
import dev.lanekeeper.engine.internal.settings.Preflight;
import dev.lanekeeper.engine.internal.shared.Host;
import dev.lanekeeper.engine.internal.shared.SharedPool;
import dev.lanekeeper.engine.internal.store.consumer.ConsumerNames;
import dev.lanekeeper.engine.internal.store.consumer.KnownBrokers;
import dev.lanekeeper.engine.internal.store.group.GroupQueries;
import dev.lanekeeper.engine.internal.telemetry.LogEvent;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One consumer of an engine. Each start checks the database and the broker, and creates a new
 * worker. Thread-safe.
 */
public final class EngineConsumer implements LaneConsumer {
  private static final Logger log = LoggerFactory.getLogger(EngineConsumer.class);

  private final EngineContext context;
  private final ConsumerDefinition definition;
  private volatile Optional<WorkerRuntime> worker = Optional.empty();
  private volatile Optional<BackgroundStart> backgroundStart = Optional.empty();

  private volatile Optional<String> storedName = Optional.empty();

  /** Whether {@link #check} has passed for the worker that is created next. */
  private boolean isChecked;

  EngineConsumer(EngineContext context, ConsumerDefinition definition) {
    this.context = context.withBroker(definition.settings().connection(context.broker()));
    this.definition = definition;
  }

  @Override
  public String topic() {
    return definition.topic();
  }

  @Override
  public String consumerGroup() {
    return definition.consumerGroup();
  }

  /**
   * Returns the name under which this consumer's rows are stored; see {@link ConsumerNames}. The
   * first call needs the database.
   */
  public String storedName() {
    return storedName.orElseGet(this::register);
  }

  private String register() {
    String name =
        new ConsumerNames(consumerGroup())
            .register(database().jdbi(), topic(), definition.subscriptions().keySet());
    storedName = Optional.of(name);
    return name;
  }

  /** Returns the name that {@link #storedName} would return, without recording it. */
  private String expectedName() {
    return storedName.orElseGet(
        () ->
            database()
                .reading()
                .withHandle(
                    handle ->
                        new ConsumerNames(consumerGroup())
                            .find(handle, topic(), definition.subscriptions().keySet())));
  }

  String label() {
    return definition.label();
  }

  @Override
  public ConsumerHealth health() {
    return backgroundStart
        .flatMap(BackgroundStart::health)
        .or(() -> worker.map(WorkerRuntime::snapshot))
        .orElse(HealthSnapshot.NOT_STARTED);
  }

  @Override
  public List<String> parkedGroups() {
    return ApiFailures.call(
        definition.spelling(),
        () ->
            new BlockedGroups(database().reading())
                .parked(expectedName(), topic(), Optional.empty(), Optional.empty()).stream()
                    .map(group -> group.key().name())
                    .toList());
  }

  @Override
  public Operations operations(String author, String reason) {
    return new EngineOperations(this, Operator.of(author, reason), definition.spelling());
  }

  /**
   * Returns this consumer's worker without starting it. If there is none or it is stopping, checks
   * the database and the broker, and creates a new one.
   */
  public synchronized WorkerRuntime prepare() {
    if (needsWorker()) {
      if (!isChecked) {
        check();
      }
      isChecked = false;
      worker = Optional.of(ApiFailures.call(definition.spelling(), this::createWorker));
    }
    return worker.orElseThrow();
  }

  /** Checks the database and the broker, unless a worker exists. Does not record the topic. */
  synchronized void check() {
    if (needsWorker()) {
      worker.ifPresent(WorkerRuntime::stop);
      isChecked = false;
      ApiFailures.run(definition.spelling(), this::runChecks);
      isChecked = true;
    }
  }

  private boolean needsWorker() {
    return worker.map(WorkerRuntime::isStopping).orElse(true);
  }

  private void runChecks() {
    BrokerConnection broker = context.requireBroker();
    SqlDatabase database = database();
    ConsumerSettings settings = settingsFor(database);

    boolean isFirst = !context.shared().isChecked(context.host(), database);
    if (isFirst) {
      Schema schema = new Schema(database);
      if (settings.migrates(database.isEmbedded())) {
        schema.migrate();
      }
      schema.requireCurrent();
    }
    String name = expectedName();
    ConsumerSettings checked =
        definition
            .kind()
            .forPool(settings.withDefault(EngineSetting.CONCURRENCY, settings.concurrency()))
            .withDefault(EngineSetting.CONCURRENCY, 1);
    CheckContext checkContext =
        new DoctorSettings(checked)
            .checkContext(
                topic(), name, broker, database.isEmbedded(), context.host().databaseFlags());
    if (!context.host().isDedicated()) {
      TrialTransaction.run(database, context.transactions(), name, topic());
    }
    new PreflightCheck(settings.preflight(), definition.spelling())
        .run(() -> Doctor.examineForStart(broker, database, checkContext, isFirst));
    if (settings.preflight() == Preflight.ENFORCE) {
      context.shared().markChecked(context.host(), database);
    }
    checkContext
        .nameServers()
        // Pull mode starts at the first message by itself.
        .filter(
            nameServers -> !settings.mode().ownsQueues() || settings.startFrom() == StartFrom.END)
        .ifPresent(nameServers -> storeStartOffsets(nameServers, database, checkContext));
    if (!settings.mode().countsDeliveries()
        && settings.duration(EngineSetting.CAUTIOUS_START).isZero()) {
      log.warn(
          definition
              .spelling()
              .apply(
                  "--cautious-start is 0s, and the broker counts no deliveries in this mode: a message that ends the process is never parked"));
    }
  }

  private WorkerRuntime createWorker() {
    SqlDatabase database = database();
    ConsumerSettings settings = settingsFor(database);
    new HandlerSetUp(database, expectedName()).run(definition.handler());
    String name = register();
    warnOfSecondTopic(database, name, topic(), settings.keyRules().keys());
    if (!context.host().isDedicated()) {
      logConcurrency(settings, database);
    }
    return WorkerRuntime.create(context, definition, name, settings, database);
  }

  /** Logs how many messages are handled at once, as a warning if groups are not isolated. */
  private void logConcurrency(ConsumerSettings settings, SqlDatabase database) {
    int poolSize = PoolSizes.of(settings);
    int connections = PoolSizes.handlers(database.product(), settings.concurrency(), poolSize);
    int handlers = definition.kind().parallelCalls(settings.concurrency(), connections);
    log.info(
        "consumer group {} has a concurrency of {}; the handlers on its pool share {} of {} connections",
        label(),
        handlers,
        context.pool().budgetFor(poolSize),
        poolSize);
    if (handlers == 1 && !database.isEmbedded()) {
      log.warn(
          definition
              .spelling()
              .apply(
                  "consumer group {} handles one message at a time, so a slow message delays all groups; use a pool of 4 or more connections, and a --concurrency of 2 or more"),
          label());
    }
  }

  /** Adds the defaults that depend on the application's pool and transactions. */
  private ConsumerSettings settingsFor(SqlDatabase database) {
    ConsumerSettings settings =
        definition.settings().withDefault(EngineSetting.DB_POOL_SIZE, database.poolSize());
    if (context.transactions().isPresent() && !(definition.handler() instanceof BatchHandler)) {
      // If a framework such as Spring provides the transactions, default to one message per
      // transaction. Messages that share a transaction would also share its JPA persistence
      // context.
      settings = settings.withDefault(EngineSetting.MESSAGES_PER_TRANSACTION, 1);
    }
    return context.host().isDedicated()
        ? settings
        : settings.withDefault(
            EngineSetting.CONCURRENCY, SharedPool.defaultConcurrency(PoolSizes.of(settings)));
  }

  /**
   * Logs a warning if a consumer group starts on a topic after it has processed another one. This
   * is expected if the events have moved to a new topic. Both topics then share an inbox, which
   * identifies a message by source and id. Only CloudEvents have a source other than their topic.
   */
  static void warnOfSecondTopic(
      SqlDatabase database, String consumerGroup, String topic, KeyRules keys) {
    String effect =
        keys.dedupKey().isEmpty()
            ? "Events with the same source and id count as duplicates across both"
            : "Its dedup keys include the topic, so an event that was sent to both is applied twice";
    new GroupQueries(database.reading(), consumerGroup)
        .otherTopic(topic)
        .ifPresent(
            other ->
                LogEvent.SECOND_TOPIC
                    .line()
                    .addKeyValue("consumer_group", consumerGroup)
                    .addKeyValue("topic", topic)
                    .log(
                        "consumer group {} has processed topic {} before, and receives from {} now."
                            + " {}. Unless the events moved, use another consumer group",
                        consumerGroup,
                        other,
                        topic,
                        effect));
  }

  private void storeStartOffsets(
      NameServers nameServers, SqlDatabase database, CheckContext checkContext) {
    try {
      new StartOffsets(nameServers, topic(), consumerGroup())
          .ensureStored(
              definition.settings().startFrom(), new ReceiveHistory(database, checkContext));
    } catch (IOException failure) {
      throw new ProgramException(
          ExitCode.UNAVAILABLE, "--name-server: " + failure.getMessage(), failure);
    }
  }

  void start() {
    ApiFailures.run(definition.spelling(), worker.orElseThrow()::start);
  }

  /**
   * Returns whether a start has failed only because the broker is unavailable. A proxy does not
   * know the topics of a broker that is down, so an unknown topic counts if it has existed before.
   */
  boolean isBrokerOutage(LanekeeperException failure) {
    if (failure.category() != LanekeeperException.Category.UNAVAILABLE
        || String.valueOf(failure.getMessage()).contains(Doctor.CHECK_FAILED)) {
      return false;
    }
    try {
      return hasKnownBrokers() || definition.kind().waitsForTopic() || !isTopicUnknown();
    } catch (ProgramException | JdbiException databaseFailure) {
      return false;
    }
  }

  private boolean hasKnownBrokers() {
    String name = expectedName();
    return !database()
        .reading()
        .withHandle(handle -> new KnownBrokers().list(handle, name, topic()))
        .isEmpty();
  }

  private boolean isTopicUnknown() {
    return isProxyListening()
        && context.route(definition).orElse(null) instanceof ProbeResult.Failed<?> failed
        && failed.kind() == ClientFailure.TOPIC_NOT_FOUND;
  }

  boolean isProxyListening() {
    return context.requireBroker().endpoints().isListening();
  }

  /** Discards a worker that could not connect, and returns a retry that has not begun yet. */
  BackgroundStart postponeStart(LanekeeperException outage) {
    worker.ifPresent(WorkerRuntime::stop);
    BackgroundStart retry = new BackgroundStart(this, outage);
    backgroundStart = Optional.of(retry);
    return retry;
  }

  boolean isConnecting() {
    return backgroundStart.flatMap(BackgroundStart::health).isPresent();
  }

  void stopConnecting() {
    backgroundStart.ifPresent(BackgroundStart::cancel);
  }

  boolean runsOn(Host host) {
    return context.host().equals(host);
  }

  Optional<WorkerRuntime> worker() {
    return worker;
  }

  /** Applies the pending migrations to this consumer's schema, and returns their number. */
  public int migrate() {
    return ApiFailures.call(definition.spelling(), () -> new Schema(database()).migrate());
  }

  /** Runs the handler's set-up statements, as a start does. */
  public void setUpHandler() {
    ApiFailures.run(
        definition.spelling(),
        () -> new HandlerSetUp(database(), expectedName()).run(definition.handler()));
  }

  /** Returns the database that contains this consumer's tables. */
  public SqlDatabase database() {
    return context.database(definition.settings());
  }

  /**
   * Creates components that process messages in the caller's thread, without a worker.
   *
   * @param decorator wraps the handler
   */
  public Pipeline pipeline(
      UnaryOperator<MessageHandler> decorator, Listeners<ProcessListener> listeners) {
    Pipeline pipeline =
        Pipeline.create(
            context,
            definition,
            storedName(),
            decorator.apply(definition.handler()),
            definition.settings(),
            database(),
            listeners,
            CircuitBreaker.neverOpen(),
            FaultPoints.NONE,
            UUID.randomUUID().toString());
    WorkerRules.record(database().jdbi(), storedName(), pipeline.keyRules(), definition.spelling());
    return pipeline;
  }
}
