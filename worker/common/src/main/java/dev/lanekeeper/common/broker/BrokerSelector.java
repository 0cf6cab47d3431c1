package dev.lanekeeper.common.broker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Sends each receive call to the broker with the fewest open calls. With the RocketMQ client's own
 * round robin, calls to a busy broker return at once and calls to an idle broker block in a long
 * poll. All threads would end up waiting at the idle broker, and none would receive from the busy
 * one. Thread-safe.
 *
 * @param <Q> the type of a queue
 */
public final class BrokerSelector<Q> {
  /**
   * A failed call counts as open for this long. Otherwise a dead broker would attract all calls.
   */
  private static final Duration FAILURE_PENALTY = Duration.ofSeconds(5);

  private final LongSupplier nanoTime;
  private final Map<String, Broker> brokers = new TreeMap<>();
  private long calls;

  public BrokerSelector(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Replaces the readable queues, by broker name. There must be at least one. */
  public synchronized void update(Map<String, List<Q>> route) {
    brokers.keySet().retainAll(route.keySet());
    route.forEach(
        (name, queues) -> brokers.computeIfAbsent(name, _ -> new Broker()).queues = queues);
  }

  public synchronized int brokerCount() {
    return brokers.size();
  }

  public synchronized int queueCount() {
    return brokers.values().stream().mapToInt(broker -> broker.queues.size()).sum();
  }

  /** Selects the queue for a receive call. The caller must {@link Call#finish} the result. */
  public synchronized Call select() {
    Broker broker =
        Collections.min(
            brokers.values(),
            Comparator.comparingInt(Broker::load)
                .thenComparingLong(candidate -> candidate.lastCall));
    broker.openCalls++;
    broker.lastCall = ++calls;
    broker.lastQueue = (broker.lastQueue + 1) % broker.queues.size();
    return new Call(broker, broker.queues.get(broker.lastQueue));
  }

  /** An open receive call. */
  public final class Call {
    private final Broker broker;
    private final Q queue;

    private Call(Broker broker, Q queue) {
      this.broker = broker;
      this.queue = queue;
    }

    public Q queue() {
      return queue;
    }

    public void finish(boolean failed) {
      synchronized (BrokerSelector.this) {
        broker.openCalls--;
        broker.expireFailures();
        if (failed) {
          broker.failureTimes.add(nanoTime.getAsLong());
        }
      }
    }
  }

  private final class Broker {
    private final List<Long> failureTimes = new ArrayList<>();
    private List<Q> queues = List.of();
    private int openCalls;
    private int lastQueue;
    private long lastCall;

    int load() {
      expireFailures();
      return openCalls + failureTimes.size();
    }

    void expireFailures() {
      failureTimes.removeIf(time -> nanoTime.getAsLong() - time > FAILURE_PENALTY.toNanos());
    }
  }
}
