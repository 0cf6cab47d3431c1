package dev.lanekeeper.testkit;

import static java.util.Objects.requireNonNullElse;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.Proxies;
import dev.lanekeeper.core.message.DecodedMessage;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Listeners;
import dev.lanekeeper.core.process.MessageLease;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.ProcessListener;
import dev.lanekeeper.core.process.Processing;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.engine.LaneConsumer;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.NonTransactionalHandler;
import dev.lanekeeper.engine.internal.runtime.EngineConsumer;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * Runs a consumer in the test's thread, with the engine's own transactions, inbox and ordering. It
 * needs a database, but no broker. Retries happen at once. Not thread-safe.
 */
public final class TestConsumer {
  /**
   * The number of times a message is processed before the test fails. An unavailable database or
   * service does not count toward {@code max-attempts}, so without this limit the test would retry
   * forever, as a worker does.
   */
  private static final int MAX_TRIES = 100;

  private static final String DEFAULT_NAME = "test";
  private static final Set<String> TRANSACTIONAL_METHODS = Set.of("handle", "settle");
  private static final String SENT =
      """
      select message_group, sequence, type, body
        from outbox
       where topic = :topic
       order by number
      """;

  private final EngineConsumer consumer;
  private final Processing processing;
  private final List<Throwable> failures = new ArrayList<>();
  private final Map<TestMessage, Envelope> rolledBack = new HashMap<>();
  private boolean failsBeforeCommit;

  private TestConsumer(EngineConsumer consumer) {
    this.consumer = consumer;
    ProcessListener listener =
        new ProcessListener() {
          private boolean hasFailure;

          @Override
          public void failed(FailureClassifier.Kind kind, Throwable cause) {
            if (kind != FailureClassifier.Kind.ENVIRONMENT) {
              failures.add(cause);
              hasFailure = true;
            }
          }

          @Override
          public void givenUp(
              DecodedMessage message, Fate fate, Reason reason, int attempts, String error) {
            if (!hasFailure) {
              failures.add(
                  new RejectedMessageException(reason.label() + ": " + consumer.explain(error)));
            }
          }

          @Override
          public void settled(RawMessage raw, int attempt, Outcome.Settled outcome) {
            hasFailure = false;
          }
        };
    this.processing = consumer.processing(this::withInjectedFailure, Listeners.of(listener));
  }

  /**
   * Creates the tables, and returns a consumer with the default settings. Its topic and consumer
   * group are {@code test}.
   */
  public static TestConsumer of(DataSource dataSource, MessageHandler handler) {
    return withOutbox(dataSource, _ -> handler);
  }

  /**
   * Like {@link #of(DataSource, MessageHandler)}, for a handler that takes the outbox. Read its
   * messages with {@link #sent}.
   */
  public static TestConsumer withOutbox(
      DataSource dataSource, Function<Outbox, MessageHandler> handler) {
    Lanekeeper.Builder builder = Lanekeeper.builder(dataSource);
    builder.consumer(
        DEFAULT_NAME, DEFAULT_NAME, consumer -> consumer.handler(handler.apply(builder.outbox())));
    return of(builder.build(), DEFAULT_NAME);
  }

  /**
   * Creates the tables, and returns a consumer with the application's own settings, interceptors
   * and transactions.
   *
   * @param keeper an instance that is not started
   */
  public static TestConsumer of(Lanekeeper keeper, String consumerGroup) {
    return of(keeper.consumer(consumerGroup));
  }

  /**
   * Like {@link #of(Lanekeeper, String)}, for one topic of a consumer group that has several.
   *
   * @param keeper an instance that is not started
   */
  public static TestConsumer of(Lanekeeper keeper, String topic, String consumerGroup) {
    return of(keeper.consumer(topic, consumerGroup));
  }

  private static TestConsumer of(LaneConsumer found) {
    EngineConsumer consumer = (EngineConsumer) found;
    consumer.migrate();
    consumer.setUpHandler();
    return new TestConsumer(consumer);
  }

  /**
   * Processes a message with all its attempts, and then the held messages that it has unblocked.
   *
   * @throws IllegalStateException if a worker would keep waiting for the database or a service
   */
  public DeliveryResult deliver(TestMessage message) {
    return deliverAll(List.of(message)).getFirst();
  }

  /**
   * Processes messages that arrive together, like {@link #deliver}. A {@link BatchHandler} gets
   * them in batches, and a batch that fails is narrowed down as in a worker.
   *
   * @return the result of each message, in the given order
   */
  public List<DeliveryResult> deliverAll(List<TestMessage> messages) {
    List<Envelope> waiting = new ArrayList<>(messages.stream().map(this::takeEnvelope).toList());
    List<DeliveryResult> results = new ArrayList<>();
    while (!waiting.isEmpty()) {
      int maxBatch = waiting.getFirst().maxBatch();
      List<Envelope> batch =
          waiting.stream()
              .takeWhile(message -> message.maxBatch() == maxBatch)
              .limit(Math.min(maxBatch, processing.rules().messagesPerTransaction().usual()))
              .toList();
      Outcome outcome = retry(next -> attempt(next.map(List::of).orElse(batch)));
      if (outcome instanceof Outcome.Split split) {
        split
            .next()
            .forEach(next -> waiting.replaceAll(it -> it.lease().equals(next.lease()) ? next : it));
      } else {
        waiting.subList(0, batch.size()).clear();
        batch.forEach(message -> results.add(resultOf(outcome.of(message))));
        drain();
      }
    }
    return results;
  }

  /**
   * Runs the handler, and fails the transaction just before its commit. This does not count toward
   * {@code max-attempts}. Call {@link #deliver} afterwards to check that the handler has left
   * nothing behind.
   *
   * @throws IllegalStateException if the handler was not called or did not return normally
   */
  public void failBeforeCommit(TestMessage message) {
    failsBeforeCommit = true;
    try {
      Outcome outcome = attempt(List.of(takeEnvelope(message)));
      if (failsBeforeCommit || !(outcome instanceof Outcome.TryAgain again)) {
        throw new IllegalStateException("the handler did not reach the commit: " + outcome);
      }
      rolledBack.put(message, again.next());
    } finally {
      failsBeforeCommit = false;
    }
  }

  /**
   * Gives each held message of a parked group one attempt, until one fails.
   *
   * @return false if the group is still parked
   * @throws IllegalStateException if the group is not parked
   */
  public boolean redrive(String messageGroup) {
    if (!parkedGroups().contains(messageGroup)) {
      throw new IllegalStateException("message group " + messageGroup + " is not parked");
    }
    GroupKey key = new GroupKey(consumer.storedName(), consumer.topic(), messageGroup);
    Outcome outcome;
    do {
      outcome = retry(_ -> processing.redrives().redriveNext(key, DEFAULT_NAME, HandlerSlot.NONE));
    } while (outcome instanceof Outcome.Settled settled && settled.moreMayFollow());
    return !parkedGroups().contains(messageGroup);
  }

  /**
   * Processes the held messages of groups that are no longer blocked, for example after an
   * operator's action.
   */
  public void drain() {
    processing.gapTimeout().resumeClosedGaps();
    for (GroupKey key : processing.waiting().groupsToDrain()) {
      Outcome outcome;
      do {
        outcome =
            processing
                .waiting()
                .nextHeld(key)
                .map(this::process)
                .orElseGet(Outcome.Unprocessed::new);
      } while (outcome instanceof Outcome.Settled settled && settled.moreMayFollow());
    }
  }

  /** Returns the names of the parked message groups. */
  public List<String> parkedGroups() {
    return consumer.parkedGroups();
  }

  /**
   * Returns the exception of each failed attempt, oldest first. Failures of an unavailable database
   * or service are not included. A message that is parked or dead-lettered without such an attempt,
   * as for an unreadable key, has a {@link RejectedMessageException} with the reason.
   */
  public List<Throwable> failures() {
    return List.copyOf(failures);
  }

  /** Returns the messages that were committed to the outbox for a topic, oldest first. */
  public List<SentMessage> sent(String topic) {
    return consumer
        .database()
        .reading()
        .withHandle(handle ->
            handle
                .createQuery(SENT)
                .bind("topic", topic)
                .map((row, _) ->
                    new SentMessage(
                        row.getString("message_group"),
                        row.getLong("sequence"),
                        row.getString("type"),
                        row.getBytes("body")))
                .list());
  }

  private Envelope takeEnvelope(TestMessage message) {
    RawMessage raw = processing.processor().decoder().grouped(message.toRaw(consumer.topic()));
    GroupKey key = new GroupKey(consumer.storedName(), raw.topic(), raw.messageGroup());
    return requireNonNullElse(
        rolledBack.remove(message), Envelope.of(key, raw, MessageLease.unlimited(), false));
  }

  private Outcome attempt(List<Envelope> batch) {
    return processing.processor().process(batch, HandlerSlot.NONE);
  }

  private Outcome process(Envelope message) {
    return retry(next -> attempt(List.of(next.orElse(message))));
  }

  /** Repeats an attempt, which gets the envelope that the one before it has returned. */
  private static Outcome retry(Function<Optional<Envelope>, Outcome> attempt) {
    Optional<Envelope> next = Optional.empty();
    for (int tries = 1; ; tries++) {
      Outcome outcome = attempt.apply(next);
      if (!(outcome instanceof Outcome.TryAgain again)) {
        return outcome;
      }
      next = Optional.of(again.next());
      if (tries == MAX_TRIES) {
        throw new IllegalStateException(
            "the message is not settled after " + tries + " tries; a worker would keep retrying",
            again.cause());
      }
    }
  }

  private static DeliveryResult resultOf(Outcome outcome) {
    if (!(outcome instanceof Outcome.Settled settled)) {
      throw new IllegalStateException(
          "a running consumer uses this database; stop it for the test");
    }
    if (settled instanceof Outcome.Parked) {
      return DeliveryResult.PARKED;
    }
    return switch (settled.fate()) {
      case APPLIED -> DeliveryResult.APPLIED;
      case DUPLICATE -> DeliveryResult.DUPLICATE;
      case HELD -> DeliveryResult.HELD;
      case CONFLICT, REJECTED, DEAD_LETTERED -> DeliveryResult.DEAD_LETTERED;
      case STALE, IGNORED -> DeliveryResult.SKIPPED;
    };
  }

  /**
   * Returns a proxy that can fail the transaction after the handler has run. The given handler is
   * the engine's wrapper around the application's, and is always an {@link EffectHandler}.
   */
  private MessageHandler withInjectedFailure(MessageHandler handler) {
    return (MessageHandler)
        Proxy.newProxyInstance(
            MessageHandler.class.getClassLoader(),
            Stream.of(EffectHandler.class, BatchHandler.class, NonTransactionalHandler.class)
                .filter(type -> type.isInstance(handler))
                .toArray(Class<?>[]::new),
            (_, method, arguments) -> {
              Object result = Proxies.call(handler, method, arguments);
              if (failsBeforeCommit && TRANSACTIONAL_METHODS.contains(method.getName())) {
                failsBeforeCommit = false;
                throw new EnvironmentException(
                    "the test fails the transaction", Duration.ZERO, null);
              }
              return result;
            });
  }
}
