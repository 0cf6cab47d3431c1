package dev.lanekeeper.producer.split;

import dev.lanekeeper.producer.send.SendResult;
import java.nio.file.Path;
import java.util.List;

/**
 * The result of splitting a ledger message. A ledger message contains a batch of operations on
 * orders; splitting sends each operation as a message of its own.
 */
public sealed interface SplitOutcome {

  /** All operations are confirmed, so the ledger message can be acknowledged. */
  record Confirmed(long operations, long orders) implements SplitOutcome {}

  /**
   * The ledger message is invalid, so none of its records was sent.
   *
   * @param problems the problems, each with its position
   * @param kept the file with the message's body
   */
  record Refused(List<String> problems, Path kept) implements SplitOutcome {
    public Refused {
      problems = List.copyOf(problems);
    }
  }

  /** The message was delivered unordered, and earlier messages of its queue may be missing. */
  record OutOfTurn() implements SplitOutcome {}

  /** A stop was requested before all operations were sent. */
  record Stopped(long confirmed) implements SplitOutcome {}

  /** An operation failed with an error that retries cannot fix. */
  record Failed(SendResult result) implements SplitOutcome {}
}
