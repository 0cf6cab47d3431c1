package dev.lanekeeper.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.common.send.MessageLimits;
import io.cloudevents.core.builder.CloudEventBuilder;
import io.cloudevents.rw.CloudEventRWException;
import java.net.URI;
import java.net.URLEncoder;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;

/** Builds the message of an outbox row: the same row gives the same message. Stateless. */
final class RowMessage {
  private RowMessage() {}

  /** Thrown if a row cannot become a valid RocketMQ message. */
  static final class UnsendableException extends Exception {
    private static final long serialVersionUID = 1L;

    UnsendableException(String problem) {
      super(problem, null, false, false);
    }
  }

  /**
   * Builds and validates the message.
   *
   * @param maxBodyBytes the broker's maximum body size
   */
  static EventMessage of(OutboxRow row, int maxBodyBytes) throws UnsendableException {
    EventMessage message;
    try {
      message = build(row);
    } catch (CloudEventRWException | IllegalArgumentException | IllegalStateException invalid) {
      throw new UnsendableException("it is not a valid CloudEvent: " + invalid.getMessage());
    }
    String problem = MessageLimits.problem(message, maxBodyBytes).orElse("");
    if (!problem.isEmpty()) {
      throw new UnsendableException(problem);
    }
    return message;
  }

  private static EventMessage build(OutboxRow row) {
    String sequence = Long.toString(row.sequence());
    CloudEventBuilder builder =
        CloudEventBuilder.v1()
            .withId(row.eventId())
            .withSource(URI.create(row.source()))
            .withType(row.type())
            .withDataContentType(row.contentType())
            .withExtension(MessageAttributes.PARTITION_KEY, row.messageGroup())
            .withExtension(MessageAttributes.SEQUENCE, sequence);
    row.subject().ifPresent(builder::withSubject);
    row.eventTime()
        .ifPresent(
            time -> builder.withTime(time.truncatedTo(ChronoUnit.MICROS).atOffset(ZoneOffset.UTC)));
    row.traceParent()
        .ifPresent(trace -> builder.withExtension(MessageAttributes.TRACE_PARENT, trace));
    if (row.lastInSequence()) {
      builder.withExtension(MessageAttributes.LAST_IN_SEQUENCE, "true");
    }
    String group = URLEncoder.encode(row.messageGroup(), UTF_8).replace("+", "%20");
    return EventMessage.of(
        builder.build(),
        row.messageGroup(),
        row.sequence(),
        row.tag().orElse(""),
        group + ":" + sequence,
        row.body());
  }
}
