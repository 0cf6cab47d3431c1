package dev.lanekeeper.producer.split;

import dev.lanekeeper.producer.send.SendResult;
import java.nio.file.Path;
import java.util.List;

/**
 * The result of splitting a ledger message, which contains a batch of records, into one message per
 * record.
 */
public sealed interface SplitOutcome {

  /** The broker has confirmed all records, so the ledger message can be acknowledged. */
  record Confirmed(long operations, long orders) implements SplitOutcome {}

  /**
   * The ledger message is invalid, so none of its records was sent.
   *
   * @param problems the problems, each with its position
   * @param kept the file in which the message's body was saved
   */
  record Refused(List<String> problems, Path kept) implements SplitOutcome {
    public Refused {
      problems = List.copyOf(problems);
    }
  }

  /**
   * The broker delivered the message without its ordering guarantee, and earlier messages of its
   * queue may not have been split yet.
   */
  record OutOfOrder() implements SplitOutcome {}

  /** A stop was requested before all records were sent. */
  record Stopped(long confirmed) implements SplitOutcome {}

  /** Sending a record failed with an error that retries cannot fix. */
  record Failed(SendResult result) implements SplitOutcome {}
}
