package dev.lanekeeper.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.Processing;
import dev.lanekeeper.core.process.WaitingMessages;
import java.util.List;
import java.util.Set;

/** The next waiting message of a group, which is retried as in a lane. Not thread-safe. */
public final class RetriedMessage {
  private final Processing worker;
  private Envelope next;

  private RetriedMessage(Processing worker, Envelope next) {
    this.worker = worker;
    this.next = next;
  }

  /** Returns a group's first deferred message, for the worker that has deferred it. */
  public static RetriedMessage deferred(Processing worker, String group) {
    return load(worker, group, new WaitingMessages.Request.Deferred(Set.of(), false));
  }

  /** Returns a group's first deferred message, for a worker that takes the group over. */
  public static RetriedMessage takenOver(Processing worker, String group) {
    return load(worker, group, new WaitingMessages.Request.Deferred(Set.of(), true));
  }

  public static RetriedMessage held(Processing worker, String group) {
    return load(worker, group, new WaitingMessages.Request.Held());
  }

  private static RetriedMessage load(
      Processing worker, String group, WaitingMessages.Request request) {
    WaitingMessages.Page page =
        worker
            .waiting()
            .next(ProcessingFixture.key(group), request, TestParts.withoutCrashes(System::nanoTime))
            .orElseThrow();
    return new RetriedMessage(worker, page.messages().get(0));
  }

  public Outcome attempt() {
    Outcome outcome = worker.processor().process(List.of(next), HandlerSlot.NONE);
    if (outcome instanceof Outcome.TryAgain again) {
      next = again.next();
    }
    return outcome;
  }

  /** Makes attempts that must each end with a retry. */
  public RetriedMessage fails(int times) {
    for (int i = 0; i < times; i++) {
      assertThat(attempt()).isInstanceOf(Outcome.TryAgain.class);
    }
    return this;
  }
}
