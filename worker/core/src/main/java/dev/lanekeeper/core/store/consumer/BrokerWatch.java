package dev.lanekeeper.core.store.consumer;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Jdbi;

/**
 * Detects missing brokers by comparing a topic's route, which lists its current brokers, with the
 * {@link KnownBrokers} in the database. The two steps, {@link #readRoute} and {@link #update}, run
 * on different threads, so that a slow proxy delays no database task. Each step is called by one
 * thread.
 */
public final class BrokerWatch {
  /** The interval between two readings of the route. The RocketMQ proxy caches a route for 20 s. */
  public static final Duration ROUTE_INTERVAL = Duration.ofSeconds(10);

  private final KnownBrokers knownBrokers = new KnownBrokers();
  private final AtomicReference<Optional<Set<String>>> unrecordedRoute =
      new AtomicReference<>(Optional.empty());
  private final Jdbi jdbi;
  private final String consumerGroup;
  private final String topic;
  private final Supplier<Optional<Set<String>>> route;
  private final ConsumerListener listener;
  private volatile List<KnownBroker> known = List.of();

  /**
   * Creates an instance, which reports no missing brokers before its first update.
   *
   * @param route returns the names of the topic's brokers; empty if the route cannot be read
   */
  public BrokerWatch(
      Jdbi jdbi,
      String consumerGroup,
      String topic,
      Supplier<Optional<Set<String>>> route,
      ConsumerListener listener) {
    this.jdbi = jdbi;
    this.consumerGroup = consumerGroup;
    this.topic = topic;
    this.route = route;
    this.listener = listener;
  }

  /** Reads the route from the proxy. */
  public void readRoute() {
    unrecordedRoute.set(route.get());
  }

  /**
   * Records the latest route, and reports changes, including those recorded by other workers and
   * operators.
   */
  public void update() {
    List<String> missingBefore = missing();
    Optional<Set<String>> latest = unrecordedRoute.getAndSet(Optional.empty());
    known =
        jdbi.withHandle(handle -> {
          latest.ifPresent(brokers -> knownBrokers.record(handle, consumerGroup, topic, brokers));
          return knownBrokers.list(handle, consumerGroup, topic);
        });
    Set<String> unaccounted = new TreeSet<>(missingBefore);
    for (KnownBroker broker : known) {
      boolean wasMissing = unaccounted.remove(broker.name());
      if (broker.isMissing() && !wasMissing) {
        listener.brokerMissing(broker.name());
      } else if (!broker.isMissing() && wasMissing) {
        listener.brokerReturned(broker.name());
      }
    }
    unaccounted.forEach(listener::brokerRetired);
  }

  /**
   * Returns whether an update is needed even if the database lists no missing broker.
   *
   * @param mayBeOutdated whether the database may have changed, as in a restore
   */
  public boolean needsUpdate(BooleanSupplier mayBeOutdated) {
    Set<String> recorded = known.stream().map(KnownBroker::name).collect(Collectors.toSet());
    return !missing().isEmpty()
        || requireNonNull(unrecordedRoute.get())
            .filter(latest -> !latest.equals(recorded) || mayBeOutdated.getAsBoolean())
            .isPresent();
  }

  /** Returns the names of the brokers that were missing at the last update. Thread-safe. */
  public List<String> missing() {
    return known.stream().filter(KnownBroker::isMissing).map(KnownBroker::name).toList();
  }
}
