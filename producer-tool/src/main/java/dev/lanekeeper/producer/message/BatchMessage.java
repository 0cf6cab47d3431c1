package dev.lanekeeper.producer.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.Fingerprint;
import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.ledger.LedgerRecord;
import io.cloudevents.core.builder.CloudEventBuilder;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.URLEncoder;

/**
 * Builds a ledger message: a JSON array of records in canonical form, each with its sequence
 * number. The message id is a hash of the body. Not thread-safe.
 */
public final class BatchMessage {
  /** The size of the array's two brackets. */
  public static final int OVERHEAD_BYTES = 2;

  private static final String TYPE = "ledger.batch.v1";
  private static final String TAG = "batch";

  private final String ledger;
  private final int maxRecords;
  private final int maxBodyBytes;
  private final ByteArrayOutputStream body = new ByteArrayOutputStream();
  private int records;

  /**
   * @param ledger the ledger's name, which is the message group
   * @param maxRecords the maximum number of records
   * @param maxBodyBytes the maximum body size
   */
  public BatchMessage(String ledger, int maxRecords, int maxBodyBytes) {
    this.ledger = ledger;
    this.maxRecords = maxRecords;
    this.maxBodyBytes = maxBodyBytes;
  }

  /** Adds a record if it fits, and returns whether it was added. */
  public boolean add(LedgerRecord record, long sequence) {
    byte[] json = RecordMessages.body(record, sequence);
    if (records == maxRecords || body.size() + 1 + json.length + 1 > maxBodyBytes) {
      return false;
    }
    body.write(records == 0 ? '[' : ',');
    body.writeBytes(json);
    records++;
    return true;
  }

  public boolean isEmpty() {
    return records == 0;
  }

  /**
   * Completes the body and returns the message.
   *
   * @param number the message's number in this run, from 1
   */
  public EventMessage message(long number) {
    body.write(']');
    byte[] bytes = body.toByteArray();
    String name = URLEncoder.encode(ledger, UTF_8).replace("+", "%20");
    return EventMessage.of(
        CloudEventBuilder.v1()
            .withId(Fingerprint.of(MessageAttributes.JSON, bytes).hex())
            .withSource(URI.create("/ledger/batches/" + name))
            .withType(TYPE)
            .withSubject(ledger)
            .withDataContentType(MessageAttributes.JSON)
            .build(),
        ledger,
        number,
        TAG,
        name + ":" + number,
        bytes);
  }
}
