package dev.lanekeeper.engine.internal.store;

import java.util.List;
import org.jdbi.v3.core.Handle;

/**
 * Adds a duplicate check to a {@link FastPath}, which records new messages in the inbox. An event
 * id can consist of several RocketMQ keys, and a resend may list them in a different order. This
 * class refuses a message if the inbox has an id with the same keys in a different order. It
 * searches the inbox after calling the delegate, which locks the group's row. Thread-safe.
 */
public record KeyOrderFastPath(FastPath delegate) implements FastPath {
  @Override
  public boolean tryRecord(Handle handle, IncomingMessage incoming, int attempt) {
    return delegate.tryRecord(handle, incoming, attempt)
        && KeyOrderSearch.find(handle, incoming).isEmpty();
  }

  @Override
  public List<IncomingMessage> tryRecordAll(
      Handle handle, List<IncomingMessage> messages, int attempt) {
    List<IncomingMessage> refused = delegate.tryRecordAll(handle, messages, attempt);
    return refused.isEmpty()
        ? messages.stream()
            .filter(incoming -> KeyOrderSearch.find(handle, incoming).isPresent())
            .toList()
        : refused;
  }
}
