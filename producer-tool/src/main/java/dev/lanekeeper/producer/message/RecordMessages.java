package dev.lanekeeper.producer.message;

import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.api.ledger.OrderSource;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.common.send.ExportKey;
import dev.lanekeeper.ledger.FileRecord;
import dev.lanekeeper.ledger.GenericRecord;
import dev.lanekeeper.ledger.LedgerRecord;
import io.cloudevents.core.builder.CloudEventBuilder;
import java.net.URI;

/**
 * Converts records to messages, as CloudEvents 1.0 in binary mode. Stateless.
 *
 * <p>The dedup key of a ledger record consists of its order id and sequence, and that of a generic
 * (non-ledger) record of its source and id. Neither includes the file, so a record is applied only
 * once even if it moves to another file.
 */
public final class RecordMessages {
  private RecordMessages() {}

  /**
   * Builds the message of a record.
   *
   * @param sequence the sequence number in the message group, from 1
   */
  public static EventMessage of(FileRecord record, long sequence) {
    return switch (record) {
      case GenericRecord generic -> ofGeneric(generic, sequence);
      case LedgerRecord ledger -> ofLedger(ledger, sequence);
    };
  }

  /** Builds only the message body, for callers that compare or measure content. */
  public static byte[] body(FileRecord record, long sequence) {
    return switch (record) {
      case GenericRecord generic -> generic.body();
      case LedgerRecord ledger -> ledger.body(sequence);
    };
  }

  private static EventMessage ofLedger(LedgerRecord record, long sequence) {
    String source = OrderSource.of(record.orderId());
    CloudEventBuilder event =
        CloudEventBuilder.v1()
            .withId(Long.toString(sequence))
            .withSource(URI.create(source))
            .withType(record.operation().type())
            .withSubject(record.orderId())
            .withDataContentType(MessageAttributes.JSON)
            .withExtension(MessageAttributes.PARTITION_KEY, record.orderId())
            .withExtension(MessageAttributes.SEQUENCE, Long.toString(sequence));
    record.occurredAt().ifPresent(event::withTime);
    if (record.last()) {
      event.withExtension(MessageAttributes.LAST_IN_SEQUENCE, "true");
    }
    return EventMessage.of(
        event.build(),
        record.orderId(),
        sequence,
        record.operation().tag(),
        ExportKey.ofLedger(record.orderId(), sequence),
        record.body(sequence));
  }

  private static EventMessage ofGeneric(GenericRecord record, long sequence) {
    CloudEventBuilder event =
        CloudEventBuilder.v1()
            .withId(record.id())
            .withSource(URI.create(record.source()))
            .withType(record.type())
            .withSubject(record.messageGroup())
            .withDataContentType(MessageAttributes.JSON)
            .withExtension(MessageAttributes.PARTITION_KEY, record.messageGroup());
    if (record.numbered()) {
      event.withExtension(MessageAttributes.SEQUENCE, Long.toString(sequence));
    }
    return EventMessage.of(
        event.build(),
        record.messageGroup(),
        sequence,
        record.type(),
        ExportKey.of(record.id()),
        record.body());
  }
}
