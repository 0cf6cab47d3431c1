package dev.lanekeeper.benchmark.consumer;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.worker.handler.ledger.LedgerHandler;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Handle;

/**
 * The handler of all benchmarked consumers that use a database. Sleeps to simulate a call to
 * another service, passes the message to the handler of the sample ledger, and logs the commit.
 * Thread-safe.
 */
public final class MeasuredLedgerHandler implements MessageHandler {
  /** The message property with the time to sleep, in milliseconds. */
  public static final String PAUSE = "benchmark-pause-millis";

  private final MessageHandler ledger = new LedgerHandler();
  private final CommitLog commits;

  MeasuredLedgerHandler(CommitLog commits) {
    this.commits = commits;
  }

  @Override
  public Optional<String> messageGroupOf(Message message) {
    return ledger.messageGroupOf(message);
  }

  @Override
  public boolean canShareTransactions() {
    return ledger.canShareTransactions();
  }

  @Override
  public Optional<String> handle(Message message, Handle handle) throws Exception {
    long pause = Long.parseLong(requireNonNull(message.properties().get(PAUSE), PAUSE));
    if (pause > 0) {
      TimeUnit.MILLISECONDS.sleep(pause);
    }
    Optional<String> result = ledger.handle(message, handle);
    handle.afterCommit(() -> commits.add(message.properties()));
    return result;
  }
}
