package dev.lanekeeper.producer.send;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.common.send.MessageSender;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why sending stalls while a broker is down, at most every 30 seconds. Thread-safe. */
public final class OutageLoggingSender implements MessageSender {
  private static final Logger log = LoggerFactory.getLogger("dev.lanekeeper.events");
  private static final Duration LOG_INTERVAL = Duration.ofSeconds(30);

  private final MessageSender sender;
  private final ClientStart start;
  private final LongSupplier nanoTime;
  private long nextLogNanos;

  /** Wraps a sender, which the caller still has to close. */
  public OutageLoggingSender(MessageSender sender, ClientStart start, LongSupplier nanoTime) {
    this.sender = sender;
    this.start = start;
    this.nanoTime = nanoTime;
    this.nextLogNanos = nanoTime.getAsLong();
  }

  @Override
  public CompletableFuture<Receipt.Stored> send(EventMessage message) {
    return sender
        .send(message)
        .whenComplete((_, failure) -> {
          if (failure != null && ClientFailure.of(failure).mayBeBrokerOutage()) {
            report(failure);
          }
        });
  }

  private synchronized void report(Throwable failure) {
    long now = nanoTime.getAsLong();
    if (now - nextLogNanos >= 0) {
      nextLogNanos = now + LOG_INTERVAL.toNanos();
      log.warn(
          "sending failed; waiting for a failover: {}", start.explainSend(failure).getMessage());
    }
  }
}
