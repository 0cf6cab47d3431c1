package dev.lanekeeper.core.process.transaction;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.queue.CommitGuard;
import java.util.ArrayList;
import java.util.List;
import org.jdbi.v3.core.Handle;

/** Notes the ids of applied messages, and reports lost commits on request. Not thread-safe. */
public final class RecordingGuard implements CommitGuard {
  private final List<String> applied = new ArrayList<>();
  private boolean hasLostCommits;

  public List<String> applied() {
    return applied;
  }

  void loseCommits() {
    hasLostCommits = true;
  }

  @Override
  public void requireNoLoss(Handle handle) {
    if (hasLostCommits) {
      throw new EnvironmentException("commits are lost");
    }
  }

  @Override
  public void expectApplied(Handle handle, IncomingMessage message) {
    applied.add(message.message().dedupKey().id());
  }

  @Override
  public void expectSettled(Handle handle, QueueOffset offset) {}
}
