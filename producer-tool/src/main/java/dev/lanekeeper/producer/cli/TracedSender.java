package dev.lanekeeper.producer.cli;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.send.RocketMqSender;
import dev.lanekeeper.common.tracing.MessageSpans;
import dev.lanekeeper.program.broker.BrokerOptions;
import dev.lanekeeper.program.tracing.Tracing;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A message sender with OpenTelemetry tracing, as configured by environment variables. Not
 * thread-safe.
 */
final class TracedSender implements MessageSender {
  /**
   * The timeout for exporting the remaining spans on close. After a short run, all spans may still
   * be waiting for export.
   */
  private static final Duration SPAN_EXPORT_TIMEOUT = Duration.ofSeconds(10);

  private final MessageSender sender;
  private final Tracing tracing;

  private TracedSender(MessageSender sender, Tracing tracing) {
    this.sender = sender;
    this.tracing = tracing;
  }

  /**
   * Connects to the proxy.
   *
   * @throws ProgramException if the client cannot start
   */
  static MessageSender start(BrokerOptions broker, ClientStart start) {
    broker.requireTlsDecision(start.endpoints());
    return start(spans -> RocketMqSender.start(broker.clientConfiguration(), start, spans));
  }

  /** Connects a sender that records its spans with the given instance. */
  static MessageSender start(Function<MessageSpans, MessageSender> connect) {
    Tracing tracing =
        Tracing.open("lanekeeper-producer-tool", SPAN_EXPORT_TIMEOUT, System.getenv());
    try {
      return new TracedSender(connect.apply(tracing.spans()), tracing);
    } catch (RuntimeException failure) {
      tracing.close();
      throw failure;
    }
  }

  @Override
  public CompletableFuture<Receipt.Stored> send(EventMessage message) {
    return sender.send(message);
  }

  @Override
  public int maxBodyBytes() {
    return sender.maxBodyBytes();
  }

  @Override
  public void close() {
    sender.close();
    tracing.close();
  }
}
