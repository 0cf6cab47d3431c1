package dev.lanekeeper.common.broker;

import dev.lanekeeper.common.output.DurationText;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.rocketmq.client.apis.ClientException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a consumer pause if a broker returns empty responses immediately instead of long polling.
 * Without the pause, the consumer would call that broker in a busy loop. Thread-safe.
 */
public final class EmptyReceiveBackoff {
  /** The server fault that is known to cause immediate empty responses. */
  public static final String KNOWN_CAUSE =
      "RocketMQ 5.3.3 delivers nothing through a separate proxy if the broker has"
          + " authorizationEnabled=true (apache/rocketmq#9518)";

  /** The remedy for {@link #KNOWN_CAUSE}. */
  public static final String REMEDY = "upgrade to 5.5.0, or check rights only at the proxies";

  private static final Logger log = LoggerFactory.getLogger(EmptyReceiveBackoff.class);
  private static final Duration MIN_LONG_POLL = Duration.ofMillis(500);

  /**
   * An empty receive call that takes at least this long shows that long polling works at a broker.
   * Proxies hold a long poll for at least 5 s. A call that ends much sooner proves nothing: it may
   * be an immediate response that was delayed by a slow network or machine.
   */
  private static final Duration FULL_LONG_POLL = Duration.ofSeconds(4);

  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);
  private static final int MAX_EARLY_RETURNS = 3;

  private final LongSupplier nanoTime;
  private final Map<String, Long> earlyReturns = new HashMap<>();
  private final Set<String> workingBrokers = new HashSet<>();
  private long nextLogNanos;

  public EmptyReceiveBackoff(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.nextLogNanos = nanoTime.getAsLong();
  }

  /** Records a successful receive call, and returns how long its caller must pause. */
  public synchronized Duration pauseAfter(String broker, int messages, Duration elapsed) {
    if (messages > 0 || elapsed.compareTo(FULL_LONG_POLL) >= 0) {
      workingBrokers.add(broker);
    }
    if (messages > 0 || elapsed.compareTo(MIN_LONG_POLL) >= 0) {
      earlyReturns.remove(broker);
      return Duration.ZERO;
    }
    if (earlyReturns.merge(broker, 1L, Long::sum) <= MAX_EARLY_RETURNS) {
      return Duration.ZERO;
    }
    long now = nanoTime.getAsLong();
    if (now - nextLogNanos >= 0) {
      nextLogNanos = now + LOG_INTERVAL.toNanos();
      log.warn(
          "broker {} returns empty receives at once instead of waiting for messages; pausing {}"
              + " after each. Check the long-polling settings of broker and proxy. {}",
          broker,
          DurationText.of(PAUSE),
          KNOWN_CAUSE);
    }
    return PAUSE;
  }

  /**
   * Throws if a broker keeps returning empty responses immediately, and has never delivered a
   * message or held a full long poll. The empty responses of such a broker must not be taken as
   * evidence that the topic is idle.
   */
  public synchronized void requireWorking(String broker) throws ClientException {
    if (earlyReturns.getOrDefault(broker, 0L) > MAX_EARLY_RETURNS
        && !workingBrokers.contains(broker)) {
      throw new ClientException(
          "broker "
              + broker
              + " ends every receive at once, without messages. "
              + KNOWN_CAUSE
              + "; "
              + REMEDY);
    }
  }
}
