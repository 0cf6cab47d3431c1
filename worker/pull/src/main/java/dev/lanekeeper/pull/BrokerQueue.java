package dev.lanekeeper.pull;

import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.restore.Bookmark;
import dev.lanekeeper.core.store.queue.QueueKey;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.consumer.PullCallback;
import org.apache.rocketmq.client.consumer.PullResult;
import org.apache.rocketmq.client.consumer.PullStatus;
import org.apache.rocketmq.client.exception.OffsetNotFoundException;
import org.apache.rocketmq.client.impl.CommunicationMode;
import org.apache.rocketmq.client.impl.consumer.PullAPIWrapper;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.common.sysflag.PullSysFlag;
import org.apache.rocketmq.remoting.protocol.header.PullMessageRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.QueryConsumerOffsetRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.UpdateConsumerOffsetRequestHeader;
import org.apache.rocketmq.remoting.protocol.heartbeat.SubscriptionData;
import org.apache.rocketmq.remoting.rpc.TopicQueueRequestHeader;
import org.jspecify.annotations.Nullable;

/** The requests for one queue at its broker. Thread-safe; one thread at a time may pull. */
final class BrokerQueue {
  private static final Duration LONG_POLL = Duration.ofSeconds(15);

  /** The broker looks for expired long polls only every five seconds. */
  private static final Duration LONG_POLL_TIMEOUT = LONG_POLL.plusSeconds(6);

  /** The classic client's default. A broker sends at least one message. */
  private static final int MAX_RESPONSE_BYTES = 256 * 1024;

  /** The least time for a response with a message of several megabytes. */
  private static final Duration TRANSFER_TIME = Duration.ofSeconds(10);

  /**
   * The state of a queue at one moment.
   *
   * @param first the offset of the first message that the broker still has
   * @param end the offset after the last message
   * @param message the message at the requested offset, unless that is outside these bounds
   */
  record Lookup(long first, long end, Optional<MessageExt> message) {
    Optional<Bookmark> bookmark() {
      return message.map(PulledMessages::bookmark);
    }
  }

  /** Thrown when an operator has reset the offset. The broker tells only the next pull. */
  static final class OffsetResetException extends IOException {
    final long offset;

    OffsetResetException(long offset) {
      super("the offset was reset to " + offset);
      this.offset = offset;
    }
  }

  private final GroupClient client;
  private final MessageQueue queue;
  private final PullAPIWrapper decoder;
  private volatile CompletableFuture<PullResult> openPull = new CompletableFuture<>();
  private volatile @Nullable Pull begun;
  private volatile boolean isCancelled;
  private volatile boolean isReleased;

  BrokerQueue(GroupClient client, MessageQueue queue) {
    this.client = client;
    this.queue = queue;
    this.decoder = new PullAPIWrapper(client.instance(), client.group(), false);
  }

  QueueKey key() {
    return new QueueKey(queue.getBrokerName(), queue.getQueueId());
  }

  QueueOffset at(long offset) {
    return QueueOffset.of(queue.getBrokerName(), queue.getQueueId(), offset);
  }

  String name() {
    return at(0).queue();
  }

  /** Returns the offset that the broker has for the consumer group, or 0 if it has none. */
  long storedOffset() throws IOException, InterruptedException {
    QueryConsumerOffsetRequestHeader request = addressed(new QueryConsumerOffsetRequestHeader());
    request.setConsumerGroup(client.group());
    return client.ask(
        queue.getBrokerName(),
        (api, address) -> {
          try {
            return api.queryConsumerOffset(address, request, client.timeoutMillis());
          } catch (OffsetNotFoundException newGroup) {
            return 0L;
          }
        });
  }

  void storeOffset(long offset) throws IOException, InterruptedException {
    if (isReleased) {
      throw new IOException("another consumer may have the queue");
    }
    UpdateConsumerOffsetRequestHeader request = addressed(new UpdateConsumerOffsetRequestHeader());
    request.setConsumerGroup(client.group());
    request.setCommitOffset(offset);
    client.ask(
        queue.getBrokerName(),
        (api, address) -> {
          api.updateConsumerOffset(address, request, client.timeoutMillis());
          return true;
        });
  }

  /** Reads one message regardless of the filter. Needs only the rights of a consumer. */
  Lookup lookUp(long offset) throws IOException, InterruptedException {
    PullResult result = readUnfiltered(Math.max(0, offset), 1);
    Optional<MessageExt> message =
        result.getMsgFoundList().stream()
            .filter(found -> found.getQueueOffset() == offset)
            .findFirst();
    // A broker deletes its files a moment before it raises the first offset.
    long first =
        message.isEmpty() && offset >= 0 && offset < result.getMaxOffset()
            ? Math.max(result.getMinOffset(), offset + 1)
            : result.getMinOffset();
    return new Lookup(first, result.getMaxOffset(), message);
  }

  /** Reads messages regardless of the filter, without waiting for new ones. */
  PullResult readUnfiltered(long offset, int maxMessages) throws IOException, InterruptedException {
    return await(
        send(
            offset,
            maxMessages,
            new SubscriptionData(queue.getTopic(), SubscriptionData.SUB_ALL),
            false));
  }

  /** Reads the next messages that match the filter, and waits for some at the end of the queue. */
  PullResult pull(long offset, int maxMessages) throws IOException, InterruptedException {
    Pull open = begun;
    begun = null;
    return await(
        open != null && open.offset() == offset
            ? open
            : send(offset, maxMessages, client.subscription(), true));
  }

  /**
   * Sends the request of the next {@link #pull} without waiting. The future completes when that has
   * its response or failure, with true if the queue has stayed empty.
   */
  CompletableFuture<Boolean> beginPull(long offset, int maxMessages)
      throws IOException, InterruptedException {
    Pull open = send(offset, maxMessages, client.subscription(), true);
    begun = open;
    return open.response()
        .handle((result, failure) ->
            failure == null && result.getPullStatus() == PullStatus.NO_NEW_MSG);
  }

  private record Pull(
      long offset, SubscriptionData filter, CompletableFuture<PullResult> response) {}

  private Pull send(long offset, int maxMessages, SubscriptionData filter, boolean waits)
      throws IOException, InterruptedException {
    PullMessageRequestHeader request = addressed(new PullMessageRequestHeader());
    request.setConsumerGroup(client.group());
    request.setQueueOffset(offset);
    request.setMaxMsgNums(maxMessages);
    request.setMaxMsgBytes(MAX_RESPONSE_BYTES);
    request.setCommitOffset(0L);
    request.setSuspendTimeoutMillis(LONG_POLL.toMillis());
    // Without its own filter, a request would get that of any consumer in the group.
    request.setSysFlag(
        PullSysFlag.buildSysFlag(
            /* commitOffset= */ false, waits, /* subscription= */ true, /* classFilter= */ false));
    request.setSubscription(filter.getSubString());
    request.setSubVersion(filter.getSubVersion());
    request.setExpressionType(filter.getExpressionType());

    return new Pull(offset, filter, send(request, waits ? LONG_POLL_TIMEOUT : TRANSFER_TIME));
  }

  private PullResult await(Pull pull) throws IOException, InterruptedException {
    PullResult result;
    try {
      result = decoder.processPullResult(queue, pull.response().get(), pull.filter());
    } catch (ExecutionException failure) {
      throw new IOException("cannot pull from " + key(), failure);
    }
    if (isReset(pull.offset(), result)) {
      throw new OffsetResetException(result.getNextBeginOffset());
    }
    if (result.getMsgFoundList() == null) {
      result.setMsgFoundList(List.of());
    }
    return result;
  }

  /** Returns whether the broker has moved the offset for another reason than the queue's bounds. */
  private static boolean isReset(long offset, PullResult result) {
    return result.getPullStatus() == PullStatus.OFFSET_ILLEGAL
        && offset <= result.getMaxOffset()
        && (offset >= result.getMinOffset() || result.getNextBeginOffset() > result.getMinOffset());
  }

  private CompletableFuture<PullResult> send(PullMessageRequestHeader request, Duration time)
      throws IOException, InterruptedException {
    Response response = new Response(new CompletableFuture<>());
    openPull = response.result();
    if (isCancelled) {
      throw new IOException("the queue is no longer read");
    }
    long timeout = time.toMillis() + client.timeoutMillis();
    client.ask(
        queue.getBrokerName(),
        (api, address) -> {
          api.pullMessage(address, request, timeout, CommunicationMode.ASYNC, response);
          return true;
        });
    return response.result().orTimeout(timeout, TimeUnit.MILLISECONDS);
  }

  private record Response(CompletableFuture<PullResult> result) implements PullCallback {
    @Override
    public void onSuccess(PullResult pulled) {
      result.complete(pulled);
    }

    @Override
    public void onException(Throwable failure) {
      result.completeExceptionally(failure);
    }
  }

  /** Fails the open pull and all later ones. Offsets can still be stored. */
  void cancelPulls() {
    isCancelled = true;
    openPull.completeExceptionally(new IOException("the queue is no longer read"));
  }

  /** Refuses to store offsets from now on. */
  void release() {
    isReleased = true;
  }

  boolean isReleased() {
    return isReleased;
  }

  @SuppressWarnings("deprecation") // The client 5.2.0 has no other setter for the broker's name.
  private <T extends TopicQueueRequestHeader> T addressed(T request) {
    request.setTopic(queue.getTopic());
    request.setQueueId(queue.getQueueId());
    request.setBname(queue.getBrokerName());
    return request;
  }
}
