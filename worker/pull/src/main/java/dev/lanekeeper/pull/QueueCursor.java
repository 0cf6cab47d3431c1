package dev.lanekeeper.pull;

import dev.lanekeeper.core.restore.Bookmark;
import dev.lanekeeper.core.restore.QueueHistory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.rocketmq.client.consumer.PullResult;
import org.apache.rocketmq.client.consumer.PullStatus;
import org.apache.rocketmq.common.message.MessageExt;

/**
 * Reads a queue, and verifies that each response continues the messages before it. The broker gives
 * no signal if it has lost messages, and has already used their offsets again (ops/adr/0015). The
 * check reads one message again for each pull from a quiet queue, and every 15 to 20 s in an idle
 * one.
 *
 * @param topic the topic's name without a namespace
 */
record QueueCursor(String topic, BrokerQueue queue, QueueHistory history, long maxBodyBytes) {
  /** No broker loses a message and stores its replacement within this time. */
  private static final Duration MIN_RECOVERY_TIME = Duration.ofMillis(100);

  /** How far the clock of a restarted broker or of a promoted replica may be behind. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

  /**
   * Consecutive messages that match the filter.
   *
   * @param end the position after them, and after those that the filter has left out
   * @param hasMore whether the queue had further messages
   */
  record Page(List<MessageExt> messages, Position end, boolean hasMore) {}

  /**
   * Reads the next messages. Returns none if the queue stays empty for a while.
   *
   * @throws IOException if the broker fails, or the position is no longer valid. The caller then
   *     continues with {@link #locate}
   */
  Page read(Position start, int maxMessages, long maxBytes)
      throws IOException, InterruptedException {
    List<MessageExt> messages = new ArrayList<>();
    Position position = start;
    long bytes = 0;
    while (true) {
      PullResult result = queue.pull(position.offset(), maxMessages - messages.size());
      position = verify(position, result);
      messages.addAll(result.getMsgFoundList());
      bytes += result.getMsgFoundList().stream().mapToLong(MessageExt::getStoreSize).sum();
      boolean hasMore = position.offset() < result.getMaxOffset();
      if (!hasMore
          || result.getMsgFoundList().isEmpty()
          || messages.size() >= maxMessages
          || bytes >= maxBytes) {
        return new Page(messages, position, hasMore);
      }
    }
  }

  /** Returns the position after a response. Throws unless the response continues the given one. */
  private Position verify(Position start, PullResult result)
      throws IOException, InterruptedException {
    List<MessageExt> messages = result.getMsgFoundList();
    long next = result.getNextBeginOffset();
    Position end = messages.isEmpty() ? start : Position.after(messages.getLast());
    if (end.offset() != next) {
      end = new Position(next, queue.lookUp(next - 1).bookmark());
    }
    // This comes last, so that it also vouches for the message that was just looked up.
    if (result.getPullStatus() == PullStatus.OFFSET_ILLEGAL
        || !(followsAtOnce(start, messages) || isIntact(start))) {
      throw new IOException(
          "queue " + queue.name() + " does not continue at offset " + start.offset());
    }
    return end;
  }

  /** Saves a busy queue the request for its previous message. */
  private static boolean followsAtOnce(Position start, List<MessageExt> messages) {
    if (messages.isEmpty() || start.previous().isEmpty()) {
      return false;
    }
    Duration pause =
        Duration.between(
            start.previous().get().storedAt(),
            PulledMessages.bookmark(messages.getFirst()).storedAt());
    return !pause.isNegative() && pause.compareTo(MIN_RECOVERY_TIME) < 0;
  }

  /** Returns whether the broker still has the previous message, or has deleted it as too old. */
  private boolean isIntact(Position position) throws IOException, InterruptedException {
    return position.previous().isEmpty() || isIntact(position.previous().get());
  }

  private boolean isIntact(Bookmark bookmark) throws IOException, InterruptedException {
    BrokerQueue.Lookup found = queue.lookUp(bookmark.queueOffset());
    return bookmark.queueOffset() < found.first()
        || found.bookmark().filter(bookmark::identifies).isPresent();
  }

  /**
   * Returns where reading must continue so that no message is skipped. If the broker has lost or
   * deleted messages, this reports it.
   *
   * @param beforeMoving keeps other threads from storing the known position
   */
  Position locate(Position known, Runnable beforeMoving) throws IOException, InterruptedException {
    BrokerQueue.Lookup before = queue.lookUp(known.offset() - 1);
    long reached =
        Math.max(known.offset(), known.previous().map(last -> last.queueOffset() + 1).orElse(0L));
    boolean isIntact = isIntact(known);
    if (!isIntact || known.offset() > before.end()) {
      // If the bookmark is intact or missing, a consumer without bookmarks has read the lost
      // messages.
      long common =
          isIntact ? before.end() : endOfCommonPart(known.previous().orElseThrow(), before);
      long next = Math.min(known.offset(), common);
      boolean isRecreated = common == 0 && isRecreated(known);
      beforeMoving.run();
      queue.storeOffset(next);
      history.truncated(queue.at(next), reached, isRecreated);
      return locate(new Position(next, Optional.empty()), beforeMoving);
    }
    if (known.offset() < before.first()) {
      beforeMoving.run();
      history.expired(queue.at(reached), before.first());
      queue.storeOffset(before.first());
      return new Position(before.first(), Optional.empty());
    }
    if (known.previous().map(last -> last.queueOffset() + 1 < known.offset()).orElse(true)) {
      before.bookmark().ifPresent(last -> history.saveTakeover(queue.name(), last));
    }
    return new Position(known.offset(), before.bookmark());
  }

  private boolean isRecreated(Position known) throws IOException, InterruptedException {
    return queue
        .lookUp(0)
        .bookmark()
        .flatMap(first -> known.previous().map(last -> first.storedAt().isAfter(last.storedAt())))
        .orElse(true);
  }

  /**
   * Returns an offset below which the queue has only messages from before the loss. It searches
   * backwards in growing steps, and then by halves. The inbox skips what is read again.
   */
  private long endOfCommonPart(Bookmark lost, BrokerQueue.Lookup bounds)
      throws IOException, InterruptedException {
    long low = Math.max(bounds.first(), takeoverOffset());
    long high = Math.min(lost.queueOffset(), bounds.end());
    for (long step = 1; low < high; step = Math.min(2 * step, high)) {
      long offset = Math.max(high - step, (low + high) / 2);
      if (queue.lookUp(offset).message().filter(message -> precedes(message, lost)).isPresent()) {
        low = offset + 1;
      } else {
        high = offset;
      }
    }
    return low;
  }

  /**
   * Returns the offset at which workers took the queue over, or 0 if the broker has lost the
   * message before it. The inbox could not skip earlier messages.
   */
  private long takeoverOffset() throws IOException, InterruptedException {
    Optional<Bookmark> last = history.takeover(queue.name());
    return last.isPresent() && isIntact(last.get()) ? last.get().queueOffset() + 1 : 0;
  }

  /** Returns whether a message was certainly stored before the lost one. */
  private boolean precedes(MessageExt message, Bookmark lost) {
    Duration lead = Duration.between(PulledMessages.bookmark(message).storedAt(), lost.storedAt());
    return lead.compareTo(MAX_CLOCK_SKEW) > 0
        || (!lead.isNegative()
            && history.isRecorded(PulledMessages.raw(topic, message, maxBodyBytes)));
  }
}
