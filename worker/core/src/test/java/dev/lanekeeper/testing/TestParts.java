package dev.lanekeeper.testing;

import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.lane.LaneSettings;
import dev.lanekeeper.core.message.SequenceRule;
import dev.lanekeeper.core.process.CrashDetection;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.SequencePolicy;
import dev.lanekeeper.core.store.retention.Chunks;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** Parts of the engine in their simplest configuration. */
public final class TestParts {
  /** Lanes that never defer messages, and limit neither connections nor the rate. */
  public static final LaneSettings STRICT_LANES =
      new LaneSettings(Integer.MAX_VALUE, Optional.empty(), 0, OptionalDouble.empty());

  public static final SequencePolicy SEQUENCES_FROM_ONE =
      new SequencePolicy(SequenceRule.CONSECUTIVE, FirstSequence.ONE);

  /** Lets a purge use only its caller's thread. */
  public static final Chunks SERIAL = Chunks.sharing(0, Runnable::run);

  private TestParts() {}

  /** Returns a detection that suspects only redelivered messages. */
  public static CrashDetection withoutCrashes(LongSupplier nanoTime) {
    return new CrashDetection(nanoTime, Set::of, 0);
  }

  /** Submits one message, which is never deferred. */
  public static CompletableFuture<Outcome> submit(LaneScheduler lanes, Envelope message) {
    return lanes.submit(List.of(message)).outcomes().get(0);
  }
}
