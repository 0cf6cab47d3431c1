package dev.lanekeeper.pull;

import dev.lanekeeper.core.restore.Bookmark;
import java.util.Optional;
import org.apache.rocketmq.common.message.MessageExt;

/**
 * The place in a queue at which reading continues. Immutable.
 *
 * @param previous a message that was read earlier, normally the one before the offset. While the
 *     broker has that message, it has lost none before it
 */
record Position(long offset, Optional<Bookmark> previous) {
  static Position after(MessageExt message) {
    return new Position(
        message.getQueueOffset() + 1, Optional.of(PulledMessages.bookmark(message)));
  }
}
