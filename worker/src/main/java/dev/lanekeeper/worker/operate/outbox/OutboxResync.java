package dev.lanekeeper.worker.operate.outbox;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.worker.operate.outbox.GroupComparison.Move;
import dev.lanekeeper.worker.operate.outbox.TopicScanner.BrokerScan;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Makes a restored outbox continue after the sequence numbers that it had already sent. The topic
 * is the only complete record of those numbers, because consumers may lag. Each group changes in
 * one transaction, and a second run changes nothing. Thread-safe.
 */
public final class OutboxResync {
  private final Jdbi jdbi;
  private final OutboxTables tables;
  private final TopicScanner scanner;

  public OutboxResync(Jdbi jdbi, NameServers nameServers, String topic) {
    this.jdbi = jdbi;
    this.tables = new OutboxTables(topic);
    this.scanner = new TopicScanner(nameServers, topic);
  }

  /** The change of one message group. Immutable. */
  public static final class Step {
    private final String messageGroup;
    private final long counter;
    private final long lastForgotten;
    private final List<Move> moves;

    private Step(String messageGroup, long counter, GroupComparison comparison) {
      this.messageGroup = messageGroup;
      this.counter = counter;
      this.lastForgotten = comparison.lastForgotten();
      this.moves = comparison.moves();
    }

    public String messageGroup() {
      return messageGroup;
    }

    /** Returns the last number that the outbox has given out. */
    public long counter() {
      return counter;
    }

    /** Returns that number after the change. */
    public long newCounter() {
      return moves.isEmpty() ? lastForgotten : moves.getFirst().to();
    }

    /** Returns how many events that were written after the restore get new numbers. */
    public int renumbered() {
      return moves.size();
    }

    /** Returns how many of those events were already sent with their old numbers. */
    public long resent() {
      return moves.stream().filter(Move::wasSent).count();
    }
  }

  /** The brokers that were read, and the groups that must change. Immutable. */
  public record Plan(List<BrokerScan> brokers, List<Step> steps) {}

  /**
   * Compares the outbox with the topic.
   *
   * @param since a time before the state of the restored database
   * @throws NotPossibleException if the application numbers its messages itself
   * @throws IOException if the topic cannot be read
   */
  public Plan plan(Instant since) throws IOException {
    Map<String, Long> counters = jdbi.withHandle(this::counters);
    Map<String, GroupComparison> groups = new TreeMap<>();
    jdbi.useTransaction(handle ->
        tables.readRecent(
            handle, since, (row, isSent) -> groupOf(row, groups).addRow(row, isSent)));
    List<BrokerScan> brokers =
        scanner.scan(
            since,
            jdbi.withHandle(handle -> Dialect.of(handle).now(handle)),
            message ->
                OutboxEvent.of(message)
                    .ifPresent(event -> groupOf(event, groups).addMessage(event)));
    List<Step> steps = new ArrayList<>();
    groups.forEach((name, comparison) -> {
      Step step = new Step(name, counters.getOrDefault(name, 0L), comparison);
      if (step.newCounter() > step.counter()) {
        steps.add(step);
      }
    });
    return new Plan(brokers, List.copyOf(steps));
  }

  private static GroupComparison groupOf(OutboxEvent event, Map<String, GroupComparison> groups) {
    return groups.computeIfAbsent(event.messageGroup(), _ -> new GroupComparison());
  }

  private Map<String, Long> counters(Handle handle) {
    tables
        .uncountedGroup(handle)
        .ifPresent(group -> {
          throw new NotPossibleException(
              "message group "
                  + group
                  + " has no row in outbox_group, so the application numbers its messages itself; correct its own counters");
        });
    return tables.counters(handle);
  }

  /**
   * Throws unless the relay is stopped. Call this before {@link #plan}, because a running relay
   * makes the plan outdated.
   *
   * @throws NotPossibleException if a relay holds its claim
   */
  public void requireStoppedRelay() {
    jdbi.useHandle(this::requireStoppedRelay);
  }

  private void requireStoppedRelay(Handle handle) {
    tables
        .activeRelay(handle)
        .ifPresent(holder -> {
          throw new NotPossibleException(
              "the relay " + holder + " is running; stop it, or wait until its claim has ended");
        });
  }

  /**
   * Changes the groups of a plan.
   *
   * @throws NotPossibleException if a relay is running, or the application has written meanwhile
   */
  public void run(Plan plan) {
    for (Step step : plan.steps()) {
      jdbi.useTransaction(handle -> apply(handle, step));
    }
  }

  private void apply(Handle transaction, Step step) {
    requireStoppedRelay(transaction);
    if (!tables.setCounter(transaction, step.messageGroup, step.counter, step.newCounter())) {
      throw new NotPossibleException(
          "the application has just sent to message group "
              + step.messageGroup
              + "; stop it, and run this command again");
    }
    step.moves.forEach(move -> tables.move(transaction, step.messageGroup, move));
    tables.setSent(transaction, step.messageGroup, step.lastForgotten);
  }
}
