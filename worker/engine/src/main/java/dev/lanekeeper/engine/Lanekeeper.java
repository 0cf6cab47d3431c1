package dev.lanekeeper.engine;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.engine.internal.runtime.ApplicationHost;
import dev.lanekeeper.engine.internal.runtime.EngineBuilder;
import dev.lanekeeper.engine.internal.runtime.EngineSettings;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.apache.rocketmq.client.apis.ClientConfiguration;

/**
 * Applies RocketMQ messages once and in order inside an application. Thread-safe.
 *
 * <pre>{@code
 * try (Lanekeeper keeper = Lanekeeper.builder(dataSource)
 *     .broker(clientConfiguration)
 *     .consumer("shop", "points", consumer -> consumer.handler(new PointsHandler()))
 *     .build()) {
 *   keeper.start();
 *   ...
 * }
 * }</pre>
 *
 * <p>The data source, the meter registry and the handlers belong to the application, which closes
 * them after this object.
 */
public interface Lanekeeper extends AutoCloseable {
  /**
   * Returns a builder for consumers that store their state in this database.
   *
   * @param dataSource a pool for PostgreSQL, MariaDB, MySQL or H2, with or without auto-commit. It
   *     must not be a proxy that joins the current transaction
   */
  static Builder builder(DataSource dataSource) {
    return new EngineBuilder(new ApplicationHost(dataSource));
  }

  /** Returns the names of all settings, each with its default value if it has a fixed one. */
  static Map<String, Optional<String>> settings() {
    return EngineSettings.defaults();
  }

  /**
   * Creates or updates the tables. Several processes may call this at once. Needs no broker.
   *
   * @return the number of applied migrations
   * @throws LanekeeperException if the database is unavailable or refuses a change
   */
  int migrate();

  /**
   * Checks the database and the broker, and returns when all consumers receive in the background.
   * Consumers that are already running are not affected. See also {@link
   * Builder#connectInBackground}.
   *
   * @throws LanekeeperException if a consumer cannot start; all consumers are then stopped
   */
  void start();

  /**
   * Finishes the current messages within the setting {@code drain-timeout}, disconnects, and ends
   * the threads. {@link #start} may be called again. Must not be called by a handler.
   *
   * @return false if messages were interrupted; they are delivered again
   */
  boolean stop();

  /** Stops like {@link #stop}. */
  @Override
  void close();

  /**
   * Returns the outbox, which stores outgoing messages in the database. It works whether or not
   * this object is started. Its messages are sent by the {@linkplain Builder#relay relay} of this
   * or another process.
   *
   * @throws LanekeeperException if the database is unavailable at the first call
   */
  Outbox outbox();

  /**
   * Returns the topics that have unsent messages in the outbox, from memory. The list lags by a few
   * seconds, and is empty unless this object is started.
   */
  List<OutboxHealth> outboxHealth();

  /** Returns whether {@linkplain Builder#localDelivery local delivery} replaces the broker. */
  boolean deliversLocally();

  /** Returns the consumers in the order in which they were added. */
  List<LaneConsumer> consumers();

  /**
   * Returns the consumer of a consumer group.
   *
   * @throws IllegalArgumentException if there is none, or the group has several topics
   */
  LaneConsumer consumer(String consumerGroup);

  /**
   * Returns the consumer of one of a consumer group's topics.
   *
   * @throws IllegalArgumentException if there is none
   */
  LaneConsumer consumer(String topic, String consumerGroup);

  /**
   * Configures a {@link Lanekeeper}. Its settings and interceptors apply to all consumers. Not
   * thread-safe.
   */
  interface Builder extends Configurable<Builder> {
    /**
     * Sets the address and credentials of the RocketMQ proxy, which {@link Lanekeeper#start} needs.
     * Pull mode ignores the address, and needs this method only for credentials, TLS or a
     * namespace.
     */
    Builder broker(ClientConfiguration configuration);

    /**
     * Gives the relay other connection settings than those of {@link #broker}, such as its own
     * credentials.
     */
    Builder relayBroker(ClientConfiguration configuration);

    /**
     * Adds a consumer. Each one needs a handler. Consumers of different topics may have the same
     * consumer group; their messages, rules and pauses are separate.
     */
    Builder consumer(String topic, String consumerGroup, Consumer<ConsumerBuilder> configuration);

    /**
     * Enables the relay, which sends the messages of the outbox to RocketMQ while the engine runs.
     * If several processes relay a topic, only one of them is active at a time.
     *
     * @param topics the topics to send; none for all topics in the outbox
     */
    Builder relay(String... topics);

    /**
     * Returns the outbox of the engine that {@link #build} will create, for the constructor of a
     * handler. Its messages need a {@link #relay}, in this process or in another.
     */
    Outbox outbox();

    /**
     * Sets whether {@link Lanekeeper#start} returns although the broker is unavailable; by default
     * it throws. The consumers then connect in the background, and report the reason as their
     * {@link ConsumerHealth#problem}. A wrong set-up or an unavailable database still stops the
     * start.
     */
    Builder connectInBackground(boolean enabled);

    /**
     * Sets whether the outbox delivers to this object's own consumers instead of a broker; by
     * default it does not. Use this only for development: delivered messages count as sent, and no
     * other service gets them. Messages of topics without a consumer stay in the outbox. The
     * broker, the mode and the topics of {@link #relay} are ignored.
     */
    Builder localDelivery(boolean enabled);

    /**
     * Publishes metrics to this registry, with the tag {@code consumer_group}. If a consumer group
     * has several topics, the metrics of all consumers also have the tag {@code topic}.
     */
    Builder meterRegistry(MeterRegistry registry);

    /** Records spans for each message. A batch handler gets one span with links. */
    Builder openTelemetry(OpenTelemetry telemetry);

    /** Runs handlers in the transactions of a framework, instead of plain JDBC transactions. */
    Builder transactions(TransactionProvider provider);

    /**
     * Sets the function that maps a setting's name to the name shown in error messages, for example
     * {@code name -> "lanekeeper." + name}. The function also gets the names {@code endpoints},
     * {@code tls}, {@code access-key} and {@code secret-key} for the parts of {@link #broker}. A
     * setting that must apply to one consumer alone is named {@code consumers.GROUP.NAME}, or
     * {@code consumers.GROUP.topics.TOPIC.NAME} if its consumer group has several topics.
     */
    Builder settingNames(UnaryOperator<String> spelling);

    /**
     * Sets the listener for an error that stops a consumer, such as {@link OutOfMemoryError}. It
     * must not block. The default logs the error.
     */
    Builder onFatalError(Consumer<Throwable> listener);

    /**
     * Validates the configuration. Opens no connection and starts no thread.
     *
     * @throws LanekeeperException with one line for each problem
     */
    Lanekeeper build();
  }

  /**
   * Configures one consumer. Its settings override those of the {@link Builder}. Not thread-safe.
   */
  interface ConsumerBuilder extends Configurable<ConsumerBuilder> {
    /** Sets the thread-safe handler. Operators see it under the name {@code application}. */
    ConsumerBuilder handler(MessageHandler handler);

    /**
     * Sets the thread-safe handler, and the name that operators see. The consumer waits while a
     * live worker of its consumer group has a handler with another name.
     */
    ConsumerBuilder handler(String name, MessageHandler handler);

    /**
     * Stores this consumer's tables in another database than that of {@link #builder}. The
     * builder's {@link Builder#transactions} then do not apply to it. The outbox stays where it is.
     */
    ConsumerBuilder dataSource(DataSource dataSource);

    /** Runs this consumer's handler in the transactions of a framework, on its data source. */
    ConsumerBuilder transactions(TransactionProvider provider);

    /**
     * Redrives the groups that were parked because another version of the application did not know
     * a message's type, as in a rolling deployment.
     *
     * @param rejection a part of the error with which handlers reject an unknown type
     * @param isKnown returns whether this consumer's handler knows a type
     */
    ConsumerBuilder redriveKnownTypes(String rejection, Predicate<String> isKnown);
  }
}
