package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * How many of a redriven group's next messages may share a transaction. A lane has these limits in
 * its envelopes, but a redrive reads its messages again for each step. Not thread-safe.
 */
final class BatchSizes {
  private static final int MAX_MESSAGES = 256;

  /** The {@link Envelope#maxBatch} of the next messages, as far as they have a lower limit. */
  private final List<Integer> limits = new ArrayList<>();

  /** Gives each message of a batch that may have crashed a process its own transaction. */
  void afterCrash() {
    limits.addAll(Collections.nCopies(MAX_MESSAGES, 1));
  }

  void split(Outcome.Split split) {
    settled(split.next().size());
    limits.addAll(0, split.next().stream().map(Envelope::maxBatch).toList());
  }

  void settled(int messages) {
    limits.subList(0, Math.min(messages, limits.size())).clear();
  }

  /** Returns the most messages of the next transaction. */
  int next() {
    if (limits.isEmpty()) {
      return MAX_MESSAGES;
    }
    int first = limits.getFirst();
    return (int) limits.stream().takeWhile(limit -> limit == first).limit(first).count();
  }
}
