package dev.lanekeeper.worker.store;

import java.util.List;
import org.jdbi.v3.core.Handle;

/**
 * A fast path that also refuses an event which the inbox knows under another order of its RocketMQ
 * keys. The search runs second, when the group's row is locked. Thread-safe.
 */
public record KeyOrderFastPath(FastPath delegate) implements FastPath {
  @Override
  public boolean enter(Handle handle, IncomingMessage incoming, int attempt) {
    return delegate.enter(handle, incoming, attempt)
        && KeyOrderSearch.find(handle, incoming).isEmpty();
  }

  @Override
  public List<IncomingMessage> enterAll(
      Handle handle, List<IncomingMessage> messages, int attempt) {
    List<IncomingMessage> refused = delegate.enterAll(handle, messages, attempt);
    return refused.isEmpty()
        ? messages.stream()
            .filter(incoming -> KeyOrderSearch.find(handle, incoming).isPresent())
            .toList()
        : refused;
  }
}
