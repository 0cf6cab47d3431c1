package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.tracing.MessageSpans;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.config.StoredAdvice;
import dev.lanekeeper.core.consumer.ConsumerDefinition;
import dev.lanekeeper.core.consumer.Feature;
import dev.lanekeeper.core.consumer.WorkerRules;
import dev.lanekeeper.core.consumer.WorkerRuntime;
import dev.lanekeeper.core.fault.FaultPoints;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.KeyRules;
import dev.lanekeeper.core.process.Listeners;
import dev.lanekeeper.core.process.ProcessListener;
import dev.lanekeeper.core.process.Processing;
import dev.lanekeeper.core.process.ProcessingScope;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.settings.PoolSizes;
import dev.lanekeeper.core.shared.Host;
import dev.lanekeeper.core.shared.SharedPool;
import dev.lanekeeper.core.shared.SharedRuntime;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.KnownBrokers;
import dev.lanekeeper.core.store.consumer.RecordedRules;
import dev.lanekeeper.core.store.consumer.TopicRegistration;
import dev.lanekeeper.core.store.group.GroupQueries;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.core.trace.MessageTraces;
import dev.lanekeeper.engine.ConsumerHealth;
import dev.lanekeeper.engine.LaneConsumer;
import dev.lanekeeper.engine.LanekeeperException;
import dev.lanekeeper.engine.Operations;
import dev.lanekeeper.engine.TransactionProvider;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.RewindFeature;
import dev.lanekeeper.engine.internal.operate.request.KnownTypes;
import dev.lanekeeper.engine.internal.operate.request.RequestActions;
import dev.lanekeeper.engine.internal.operate.request.RequestFeature;
import dev.lanekeeper.engine.internal.runtime.setup.HandlerSetUp;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One consumer of an engine. Each start checks the database and the broker, and creates a new
 * worker. Thread-safe.
 */
public final class EngineConsumer implements LaneConsumer {
  private static final Logger log = LoggerFactory.getLogger(EngineConsumer.class);

  private final ConsumerDefinition definition;
  private final KeyRuleCheck keyRules;
  private final Optional<KnownTypes> knownTypes;
  private final Host host;
  private final Optional<TransactionProvider> transactions;
  private final SharedPool pool;
  private final SharedRuntime shared;
  private final MeterRegistry registry;
  private final MessageSpans spans;
  private final Consumer<Throwable> onFatal;
  private volatile Optional<WorkerRuntime> worker = Optional.empty();
  private volatile Optional<BackgroundStart> backgroundStart = Optional.empty();

  private volatile Optional<String> storedName = Optional.empty();

  /** Whether {@link #check} has passed for the worker that is created next. */
  private boolean isChecked;

  /** The last step of the {@link GroupStart} that was checked. */
  private Runnable recordStart = () -> {};

  EngineConsumer(
      ConsumerDefinition definition,
      KeyRuleCheck keyRules,
      Optional<KnownTypes> knownTypes,
      Host host,
      Optional<TransactionProvider> transactions,
      SharedPool pool,
      SharedRuntime shared,
      MeterRegistry registry,
      MessageSpans spans,
      Consumer<Throwable> onFatal) {
    this.definition = definition;
    this.keyRules = keyRules;
    this.knownTypes = knownTypes;
    this.host = host;
    this.transactions = transactions;
    this.pool = pool;
    this.shared = shared;
    this.registry = registry;
    this.spans = spans;
    this.onFatal = onFatal;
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
        new TopicRegistration(
                new ConsumerNames(consumerGroup()), topic(), definition.subscriptions().keySet())
            .register(database().jdbi());
    storedName = Optional.of(name);
    return name;
  }

  /** Returns the name that {@link #storedName} would return, without recording it. */
  private String expectedName() {
    return storedName.orElseGet(() ->
        database()
            .reading()
            .withHandle(handle ->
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
        .or(() -> worker.map(HealthSnapshot::of))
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

  /** Returns a stored error with the settings in the application's spelling. */
  public String explain(String error) {
    return StoredAdvice.render(error, definition.spelling());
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
    definition.requireBroker();
    SqlDatabase database = database();
    ConsumerSettings settings = settingsFor(database);

    if (!shared.isChecked(host, database)) {
      Schema schema = new Schema(database);
      if (settings.migrates(database.isEmbedded())) {
        schema.migrate();
      }
      schema.requireCurrent();
    }
    String name = expectedName();
    keyRules.run(definition, recordedRules(name));
    if (!host.isDedicated()) {
      TrialTransaction.run(database, handlerJdbi(database), name, topic());
    }
    features(definition.with(settings), name, database).forEach(Feature::check);
    recordStart = new GroupStart(definition.with(settings), name, database).check();
  }

  private ConsumerRules recordedRules(String name) {
    return database().reading().withHandle(handle -> new RecordedRules().read(handle, name));
  }

  /** Returns all that joins the core. */
  private List<Feature> features(ConsumerDefinition consumer, String name, SqlDatabase database) {
    return List.of(
        new StartChecks(consumer, name, database, host, shared),
        new RequestFeature(knownTypes, shared.time()::nanoTime),
        new RewindFeature());
  }

  /** Returns the source of the transactions in which the handler runs. */
  private Jdbi handlerJdbi(SqlDatabase database) {
    return transactions
        .map(provider -> ProvidedTransaction.jdbi(database, provider))
        .orElse(database.jdbi());
  }

  private WorkerRuntime createWorker() {
    SqlDatabase database = database();
    ConsumerSettings settings = settingsFor(database);
    new HandlerSetUp(database, expectedName()).run(definition.handler());
    recordStart.run();
    String name = register();
    warnOfSecondTopic(database, name, topic(), settings.keyRules().keys());
    if (settings.isStrict()) {
      log.info(
          definition
              .spelling()
              .format("%s: a slow message delays all others", CoreSettings.ONE_AT_A_TIME));
    } else if (!host.isDedicated()) {
      logConcurrency(settings, database);
    }
    ConsumerDefinition consumer = definition.with(settings);
    // The checks get no defaults of the handler. More attempts need no further deliveries, so they
    // must not stop a worker whose consumer group has a low retryMaxTimes.
    return new WorkerRuntime(
        consumer.with(host.withHandlerDefaults(topic(), settings)),
        name,
        database,
        handlerJdbi(database),
        host,
        pool,
        shared,
        registry,
        spans,
        features(consumer, name, database),
        onFatal);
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
        pool.budgetFor(poolSize),
        poolSize);
    if (handlers == 1 && !database.isEmbedded()) {
      log.warn(
          definition
              .spelling()
              .format(
                  "consumer group {} handles one message at a time, so a slow message delays all "
                      + "groups; use a pool of 4 or more connections, and a %s of 2 or more",
                  CoreSettings.CONCURRENCY),
          label());
    }
  }

  /** Adds the defaults that depend on the application's pool and transactions. */
  private ConsumerSettings settingsFor(SqlDatabase database) {
    ConsumerSettings settings =
        definition.settings().withDefault(CoreSettings.DB_POOL_SIZE, database.poolSize());
    if (transactions.isPresent() && !(definition.handler() instanceof BatchHandler)) {
      // If a framework such as Spring provides the transactions, default to one message per
      // transaction. Messages that share a transaction would also share its JPA persistence
      // context.
      settings = settings.withDefault(CoreSettings.MESSAGES_PER_TRANSACTION, 1);
    }
    return host.isDedicated()
        ? settings
        : settings.withDefault(
            CoreSettings.CONCURRENCY, SharedPool.defaultConcurrency(PoolSizes.of(settings)));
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
        .ifPresent(other ->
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

  void start() {
    ApiFailures.run(definition.spelling(), worker.orElseThrow()::start);
  }

  /**
   * Returns whether a start has failed only because the broker is unavailable. A proxy does not
   * know the topics of a broker that is down, so an unknown topic counts if it has existed before.
   */
  boolean isBrokerOutage(LanekeeperException failure) {
    if (failure.category() != LanekeeperException.Category.UNAVAILABLE
        || (failure.getCause() instanceof ProgramException cause
            && cause.category() == ErrorCategory.INCONCLUSIVE)) {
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
        && definition.route().orElse(null) instanceof ProbeResult.Failed<?> failed
        && failed.kind() == ClientFailure.TOPIC_NOT_FOUND;
  }

  boolean isProxyListening() {
    return definition.requireBroker().endpoints().isListening();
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

  boolean runsOn(Host place) {
    return host.equals(place);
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
    return host.database(definition.settings(), shared.mark());
  }

  /**
   * Creates components that process messages in the caller's thread, without a worker.
   *
   * @param decorator wraps the handler
   */
  public Processing processing(
      UnaryOperator<MessageHandler> decorator, Listeners<ProcessListener> listeners) {
    Jdbi jdbi = database().jdbi();
    String name = storedName();
    ConsumerRules rules =
        WorkerRules.resolve(
            jdbi, name, definition.settings().consumerRules(), definition.spelling());
    WorkerRules.record(jdbi, name, rules, definition.spelling());
    return processing(decorator.apply(definition.handler()), rules, listeners);
  }

  private Processing processing(
      MessageHandler handler, ConsumerRules rules, Listeners<ProcessListener> listeners) {
    SqlDatabase database = database();
    String name = storedName();
    return Processing.of(
        new ProcessingScope(
            database.jdbi(),
            handlerJdbi(database),
            Dialect.of(database.product()),
            UUID.randomUUID().toString(),
            listeners,
            FaultPoints.NONE,
            shared.time()::nanoTime),
        definition.settings().processing(name, handler, rules.sequences()),
        new Decoder(name, rules.keys()),
        handler,
        CircuitBreaker.neverOpen(),
        new MessageTraces(spans, consumerGroup()),
        shared.suspects());
  }

  /**
   * Returns the actions with which the caller executes a request itself. Like a command, they use
   * the recorded key rules unless others are set, and record none.
   */
  RequestActions requestActions() {
    ConsumerRules rules =
        keyRules
            .given()
            .orElse(recordedRules(storedName()))
            .orElse(definition.settings().keyRules());
    Processing processing = processing(definition.handler(), rules, Listeners.of());
    return new RequestActions(
        database().jdbi(),
        processing.redrives(),
        processing.processor().decoder(),
        definition.handler());
  }
}
