package dev.lanekeeper.worker.operate.outbox;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.worker.operate.outbox.TopicScanner.BrokerScan;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.jdbi.v3.core.Jdbi;

/**
 * Finds the events that a restored outbox had sent, and has not written again in the same way.
 * Consumers have applied them, so their data differs from the sender's. Changes nothing.
 * Thread-safe.
 */
public final class LostEvents {
  private final Jdbi jdbi;
  private final OutboxTables tables;
  private final TopicScanner scanner;

  public LostEvents(Jdbi jdbi, NameServers nameServers, String topic) {
    this.jdbi = jdbi;
    this.tables = new OutboxTables(topic);
    this.scanner = new TopicScanner(nameServers, topic);
  }

  /**
   * An event in the topic that the outbox does not have. Immutable.
   *
   * @param hasOtherBody whether the outbox has its id with another body
   */
  public record Finding(OutboxEvent event, boolean hasOtherBody) {}

  /** The brokers that were read, and the findings by group and sequence number. Immutable. */
  public record Report(List<BrokerScan> brokers, List<Finding> findings) {}

  /**
   * Compares the outbox with the topic, also while the application runs.
   *
   * @param since a time before the state of the restored database
   * @throws IOException if the topic cannot be read
   */
  public Report find(Instant since) throws IOException {
    RepeatedEvents events = new RepeatedEvents();
    jdbi.useTransaction(handle -> tables.readRecent(handle, since, (row, _) -> events.addRow(row)));
    List<BrokerScan> brokers =
        scanner.scan(
            since,
            jdbi.withHandle(handle -> Dialect.of(handle).now(handle)),
            message -> OutboxEvent.of(message).ifPresent(events::addMessage));
    // A row may have been written during the scan, or be marked as sent just before the period.
    return new Report(
        brokers,
        jdbi.withHandle(handle ->
            events.findings().stream().filter(it -> !tables.has(handle, it.event())).toList()));
  }
}
