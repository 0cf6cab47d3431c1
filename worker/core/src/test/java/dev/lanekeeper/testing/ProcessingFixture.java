package dev.lanekeeper.testing;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.config.InboxBody;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnReordered;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.fault.FaultPoints;
import dev.lanekeeper.core.message.DecodedMessage;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.KeyRules;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.message.SequenceRule;
import dev.lanekeeper.core.process.BatchLimits;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Listeners;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.ProcessListener;
import dev.lanekeeper.core.process.Processing;
import dev.lanekeeper.core.process.ProcessingScope;
import dev.lanekeeper.core.process.SuspectSlot;
import dev.lanekeeper.core.process.effect.EffectOutcome;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.process.failure.RetryPolicy;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.SequencePolicy;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.trace.MessageTraces;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseSettings;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import javax.sql.DataSource;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.SqlLogger;

/** Processes messages on a real database, with a handler that records its effects. */
public final class ProcessingFixture implements AutoCloseable {
  public static final String CONSUMER_GROUP = "tests";
  public static final int MAX_ATTEMPTS = 3;
  public static final int MAX_HELD = 5;
  public static final Duration MAX_RETRY_AFTER = Duration.ofSeconds(5);
  private static final int MAX_DRAIN_CALLS = 100;
  public static final Duration GAP_TIMEOUT = Duration.ofHours(1);

  private static final int MAX_TRIES = 1000;

  private final String url;
  private final Database database;
  private Jdbi jdbi;
  private Jdbi handlerJdbi;
  private final List<ApplicationPool> pools = new ArrayList<>();
  private final DatabaseProduct product;
  private final OnExhausted onExhausted;
  private final List<String> reordered = new CopyOnWriteArrayList<>();
  private OnReordered onReordered =
      OnReordered.valueOf(
          CoreSettings.ON_REORDERED.defaultValue().orElseThrow().toUpperCase(Locale.ROOT));
  private volatile SequencePolicy sequences;
  private volatile KeyRules keyRules = KeyRules.DEFAULT;
  private final List<EffectOutcome> effectOutcomes = new CopyOnWriteArrayList<>();
  private volatile Optional<MessageHandler> ownHandler = Optional.empty();
  private volatile OnUnknownEffect onUnknownEffect = OnUnknownEffect.AUTO;
  private volatile ProcessListener observer = new ProcessListener() {};
  private volatile MessageTraces traces = MessageTraces.OFF;
  private volatile BatchLimits batchLimits = BatchLimits.fixed(1);
  private volatile int maxHeld = MAX_HELD;
  private volatile InboxBody inboxBody = InboxBody.KEEP;
  private volatile long maxBodyBytes = Long.MAX_VALUE;
  private final List<Boolean> shared = new CopyOnWriteArrayList<>();
  private volatile Processing processing;

  private final AtomicInteger runs = new AtomicInteger();
  private final AtomicLong skippedNanos = new AtomicLong();
  private final List<FailureClassifier.Kind> failures = new CopyOnWriteArrayList<>();
  private final List<Throwable> causes = new CopyOnWriteArrayList<>();
  private final List<Throwable> lockWaits = new CopyOnWriteArrayList<>();
  private final List<Throwable> undecided = new CopyOnWriteArrayList<>();
  private final List<String> changes = new CopyOnWriteArrayList<>();
  private final List<Integer> attempts = new CopyOnWriteArrayList<>();
  private final List<String> resent = new CopyOnWriteArrayList<>();
  private volatile Optional<String> groupOfBodies = Optional.empty();
  private volatile MessageHandler lastStep = (_, _) -> Optional.empty();

  public ProcessingFixture(
      DatabaseProduct product, OnExhausted onExhausted, FirstSequence firstSequence) {
    this(product, TestDatabases.newUrlToOpen(product), onExhausted, firstSequence);
  }

  /** Uses the given database, which may already contain data. */
  public ProcessingFixture(DatabaseProduct product, String url) {
    this(product, url, OnExhausted.PARK, FirstSequence.ONE);
  }

  /** Uses a database that already has the current schema, as a second process would. */
  public ProcessingFixture(DatabaseProduct product, DatabaseSettings settings) {
    this(product, settings.url(), Database.open(settings));
  }

  /** Uses an open database with the current schema, and closes it at the end. */
  public ProcessingFixture(DatabaseProduct product, String url, Database database) {
    this(product, url, database, OnExhausted.PARK, FirstSequence.ONE);
  }

  private ProcessingFixture(
      DatabaseProduct product, String url, OnExhausted onExhausted, FirstSequence firstSequence) {
    this(product, url, TestDatabases.open(url), onExhausted, firstSequence);
  }

  private ProcessingFixture(
      DatabaseProduct product,
      String url,
      Database database,
      OnExhausted onExhausted,
      FirstSequence firstSequence) {
    this.url = url;
    this.product = product;
    this.onExhausted = onExhausted;
    this.sequences = new SequencePolicy(SequenceRule.CONSECUTIVE, firstSequence);
    this.database = database;
    database
        .jdbi()
        .useHandle(handle ->
            handle.execute(
                "create table if not exists effect_log (number serial,"
                    + " message_group varchar(255), event_id varchar(255))"));
    this.jdbi = database.jdbi();
    this.handlerJdbi = jdbi;
    this.processing = wire();
    String pool = System.getProperty("application.pool");
    if (pool != null) {
      borrowFrom(ApplicationPool.Kind.valueOf(pool));
    }
  }

  /** Processes messages on an application's pool from now on. */
  public ApplicationPool borrowFrom(ApplicationPool.Kind kind) {
    return borrowFrom(kind, (borrowed, _) -> borrowed.jdbi());
  }

  /** Does the same with another source of the handlers' transactions. */
  public ApplicationPool borrowFrom(
      ApplicationPool.Kind kind, BiFunction<SqlDatabase, DataSource, Jdbi> transactions) {
    ApplicationPool pool = ApplicationPool.open(kind, url, database.poolSize());
    pools.add(pool);
    try {
      SqlDatabase borrowed = SqlDatabase.borrowing(pool.dataSource(), database.sessionSettings());
      jdbi = borrowed.jdbi();
      handlerJdbi = transactions.apply(borrowed, pool.dataSource());
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
    processing = wire();
    return pool;
  }

  /** Returns the components of another worker process on the same database. */
  public Processing newProcess() {
    return wire();
  }

  /** Shares this slot with other consumers from now on. */
  public void uses(SuspectSlot suspects) {
    processing = wire(suspects);
  }

  private Processing wire() {
    return wire(new SuspectSlot(System::nanoTime));
  }

  private Processing wire(SuspectSlot suspects) {
    return Processing.of(
        new ProcessingScope(
            jdbi,
            handlerJdbi,
            Dialect.of(product),
            UUID.randomUUID().toString(),
            Listeners.of(new Listener(), observer),
            FaultPoints.NONE,
            () -> System.nanoTime() + skippedNanos.get()),
        new Processing.Rules(
            CONSUMER_GROUP,
            sequences,
            onExhausted,
            onReordered,
            onUnknownEffect,
            new RetryPolicy(
                MAX_ATTEMPTS, Duration.ofMillis(1), Duration.ofMillis(5), MAX_RETRY_AFTER),
            maxHeld,
            batchLimits,
            GAP_TIMEOUT,
            inboxBody,
            maxBodyBytes),
        new Decoder(CONSUMER_GROUP, keyRules),
        ownHandler.orElseGet(Handler::new),
        CircuitBreaker.neverOpen(),
        traces,
        suspects);
  }

  /** Advances the clock that measures handlers and calls. */
  public void skip(Duration time) {
    skippedNanos.addAndGet(time.toNanos());
  }

  private final class Handler implements MessageHandler {
    @Override
    public Optional<String> messageGroupOf(Message message) {
      return groupOfBodies;
    }

    @Override
    public Optional<String> handle(Message message, Handle handle) throws Exception {
      return run(message, handle);
    }

    @Override
    public void repeated(Message message, String result) throws Exception {
      lastStep.repeated(message, result);
    }
  }

  /** Simulates a process that crashed long ago, and a new process on the same database. */
  public void simulateCrash() {
    processing = wire();
    backdateAttempts();
  }

  /** Switches to a handler with effects outside the database. */
  public void useEffectHandler(EffectHandler handler, OnUnknownEffect policy) {
    ownHandler = Optional.of(handler);
    onUnknownEffect = policy;
    processing = wire();
  }

  /** Switches back to the transactional handler. */
  public void useTransactionalHandler() {
    ownHandler = Optional.empty();
    processing = wire();
  }

  public void useBatchHandler(BatchHandler handler) {
    ownHandler = Optional.of(handler);
    processing = wire();
  }

  /** Sets a further listener for subsequent messages. */
  public void observe(ProcessListener listener) {
    observer = listener;
    processing = wire();
  }

  /** Returns recording listeners for components that a test creates itself. */
  public Listeners<ProcessListener> listeners() {
    return Listeners.of(new Listener());
  }

  /** Sets the tracing for subsequent messages. */
  public void traced(MessageTraces messageTraces) {
    traces = messageTraces;
    processing = wire();
  }

  /** Sets the number of messages per transaction. */
  public void setMessagesPerTransaction(int messages) {
    setBatchLimits(BatchLimits.fixed(messages));
  }

  public void setMaxHeld(int messages) {
    maxHeld = messages;
    processing = wire();
  }

  public void setBatchLimits(BatchLimits limits) {
    batchLimits = limits;
    processing = wire();
  }

  /** Sets how much of an applied message's content the inbox keeps. */
  public void setInboxBody(InboxBody body) {
    inboxBody = body;
    processing = wire();
  }

  public void setMaxBodyBytes(long bytes) {
    maxBodyBytes = bytes;
    processing = wire();
  }

  /** Uses this policy for overtaken messages from now on. */
  public void uses(OnReordered policy) {
    onReordered = policy;
    processing = wire();
  }

  /** Returns the ids of the messages that were reported as overtaken. */
  public List<String> reordered() {
    return reordered;
  }

  /** Reads messages with these rules from now on. */
  public void uses(ConsumerRules rules) {
    keyRules = rules.keys();
    sequences = rules.sequences();
    processing = wire();
  }

  /** Returns the message with its message group resolved, as its lane sees it. */
  public RawMessage grouped(RawMessage raw) {
    return processing.processor().decoder().grouped(raw);
  }

  /** Returns the ids of duplicates that were resent rather than redelivered. */
  public List<String> resent() {
    return resent;
  }

  /** Returns whether each shared transaction was committed. */
  public List<Boolean> shared() {
    return shared;
  }

  /** Returns the outcomes of calls outside the database. */
  public List<EffectOutcome> effectOutcomes() {
    return effectOutcomes;
  }

  /** Backdates recorded attempts, so that unfinished ones count as abandoned. */
  public void backdateAttempts() {
    database
        .jdbi()
        .useHandle(handle -> {
          String longAgo = "timestamp '2020-01-01 00:00:00'";
          handle.execute("update held_message set started_at = " + longAgo);
          handle.execute("update attempt set last_started_at = " + longAgo);
        });
  }

  /** Makes the handler report this message group for every body. */
  public void bodiesBelongTo(String group) {
    groupOfBodies = Optional.of(group);
  }

  private Optional<String> run(Message message, Handle handle) throws Exception {
    runs.incrementAndGet();

    handle.execute(
        "insert into effect_log (message_group, event_id) values (?, ?)",
        message.messageGroup(),
        message.dedupKey().id());
    return lastStep.handle(message, handle);
  }

  /** Sets what the handler does after it has written its row: fail, wait, return a result. */
  public void handlerDoes(MessageHandler step) {
    lastStep = step;
  }

  public void handlerSucceeds() {
    lastStep = (_, _) -> Optional.empty();
  }

  public void handlerFails() {
    lastStep =
        (_, _) -> {
          throw new IllegalStateException("the handler is broken");
        };
  }

  /** Processes a message once, as a first delivery. */
  public Outcome process(RawMessage message) {
    return process(message, TestDelivery.first());
  }

  /** Processes a message once more, continuing the given delivery. */
  public Outcome process(RawMessage message, TestDelivery delivery) {
    return delivery.attempt(processing.processor(), delivery.envelope(message));
  }

  /** Makes one attempt on the next held message of a group. */
  public Outcome drainNext(GroupKey group, TestDelivery delivery) {
    return delivery
        .retry()
        .or(() -> processing.waiting().nextHeld(group))
        .map(message -> delivery.attempt(processing.processor(), message))
        .orElseGet(Outcome.Unprocessed::new);
  }

  /** Applies messages in one transaction, and returns whether it has committed. */
  public boolean applyTogether(List<RawMessage> messages) {
    return processTogether(messages) instanceof Outcome.Applied;
  }

  /** Makes an attempt on first deliveries that share a transaction. */
  public Outcome processTogether(List<RawMessage> messages) {
    return processing
        .processor()
        .process(
            messages.stream().map(raw -> TestDelivery.first().envelope(raw)).toList(),
            HandlerSlot.NONE);
  }

  /** Processes and retries a message as a lane would, and returns the final outcome. */
  public Outcome processWithRetries(RawMessage message) {
    TestDelivery state =
        message.deliveryAttempt() > 1 ? TestDelivery.repeated() : TestDelivery.first();
    Outcome outcome = process(message, state);
    for (int tries = 1; outcome instanceof Outcome.TryAgain again; tries++) {
      if (tries == MAX_TRIES) {
        throw new AssertionError(message + " is retried forever", again.cause());
      }
      outcome = process(message, state);
    }
    return outcome;
  }

  /** Drains a group until no held message is next, and returns the outcome of each message. */
  public List<Outcome> drain(String group) {
    List<Outcome> outcomes = new ArrayList<>();
    TestDelivery state = TestDelivery.repeated();
    int calls = 0;
    while (true) {
      Outcome outcome = drainNext(key(group), state);
      calls++;
      if (outcome instanceof Outcome.TryAgain again && calls > MAX_DRAIN_CALLS) {
        throw new IllegalStateException("no end after " + calls + " passes", again.cause());
      }
      if (outcome instanceof Outcome.Unprocessed) {
        return outcomes;
      }
      if (outcome instanceof Outcome.Settled) {
        outcomes.add(outcome);
        state = TestDelivery.repeated();
      }
    }
  }

  /** Redrives a parked group as far as possible, and returns the outcome of each message. */
  public List<Outcome> redrive(String group) {
    List<Outcome> outcomes = new ArrayList<>();
    while (true) {
      Outcome outcome = processing.redrives().redriveNext(key(group), "test", HandlerSlot.NONE);
      if (!(outcome instanceof Outcome.Unprocessed)) {
        outcomes.add(outcome);
      }
      boolean hasMore = outcome instanceof Outcome.Settled settled && settled.moreMayFollow();
      if (!hasMore) {
        return outcomes;
      }
    }
  }

  public List<GroupKey> groupsToDrain() {
    return processing.waiting().groupsToDrain();
  }

  public static GroupKey key(String group) {
    return new GroupKey(CONSUMER_GROUP, "test", group);
  }

  /** Returns the ids of a group's committed effects, in commit order. */
  public List<String> effects(String group) {
    return query(
        "select event_id from effect_log where message_group = '" + group + "' order by number");
  }

  /** Returns the first column of a query. */
  public List<String> query(String sql) {
    return TestDatabases.query(database.reading(), sql);
  }

  public void execute(String sql) {
    database.jdbi().useHandle(handle -> handle.execute(sql));
  }

  /** Returns the causes of {@link #failures}. */
  public List<Throwable> causes() {
    return causes;
  }

  public List<Throwable> lockWaits() {
    return lockWaits;
  }

  public int runs() {
    return runs.get();
  }

  public List<FailureClassifier.Kind> failures() {
    return failures;
  }

  /** Returns the failures that were reported as needing an operator's attention. */
  public List<Throwable> internalStatementFailures() {
    return undecided;
  }

  /** Backdates held messages and groups, and records two hours of receiving. */
  public void backdateGroups() {
    database
        .jdbi()
        .useHandle(handle -> {
          String longAgo = "timestamp '2020-01-01 00:00:00'";
          handle.execute("update held_message set held_at = " + longAgo);
          handle.execute("update message_group set changed_at = " + longAgo);
          handle.execute(
              "insert into receiving_period values (?, current_timestamp - interval '2' hour,"
                  + " current_timestamp)",
              CONSUMER_GROUP);
        });
  }

  /** Returns descriptions of the group state changes. */
  public List<String> changes() {
    return changes;
  }

  /** Returns the attempt at which each message was settled, in notification order. */
  public List<Integer> attempts() {
    return attempts;
  }

  /** Returns the JDBC URL of the database. */
  public String url() {
    return url;
  }

  /** Observes the statements of message processing, on whichever pool they run. */
  public void setSqlLogger(SqlLogger logger) {
    jdbi.setSqlLogger(logger);
  }

  /** PostgreSQL does that since version 14, which saves a query (ops/adr/0002). */
  public boolean reportsEndOfTransaction() {
    return Integer.parseInt(query("show server_version_num").getFirst()) >= 140_000;
  }

  public Database database() {
    return database;
  }

  public Processing processing() {
    return processing;
  }

  @Override
  public void close() {
    pools.forEach(ApplicationPool::close);
    database.close();
  }

  private final class Listener implements ProcessListener {
    @Override
    public void internalStatementFailed(Throwable cause) {
      undecided.add(cause);
    }

    @Override
    public void settled(RawMessage raw, int attempt, Outcome.Settled outcome) {
      attempts.add(attempt);
    }

    @Override
    public void groupChanged(
        GroupKey key, GroupState from, GroupState to, Optional<String> reason) {
      changes.add(from.label() + " -> " + to.label() + reason.map(text -> ": " + text).orElse(""));
    }

    @Override
    public void waitsForLock(DecodedMessage message, Throwable cause) {
      lockWaits.add(cause);
    }

    @Override
    public void groupFull(GroupKey key) {
      changes.add("full");
    }

    @Override
    public void failed(FailureClassifier.Kind kind, Throwable cause) {
      failures.add(kind);
      causes.add(cause);
    }

    @Override
    public void reordered(Message message, String explanation) {
      reordered.add(message.dedupKey().id());
    }

    @Override
    public void resent(Message message) {
      resent.add(message.messageId());
    }

    @Override
    public void duplicateDiffers(Message message, String difference) {
      changes.add("dropped: " + difference);
    }

    @Override
    public void duplicateCallbackFailed(Message message, Throwable cause) {
      changes.add("not given back: " + cause.getMessage());
    }

    @Override
    public void effect(Message message, EffectOutcome outcome) {
      effectOutcomes.add(outcome);
    }

    @Override
    public void shared(boolean committed) {
      shared.add(committed);
    }
  }
}
