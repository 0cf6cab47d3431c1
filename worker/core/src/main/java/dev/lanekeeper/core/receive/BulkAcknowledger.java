package dev.lanekeeper.core.receive;

import apache.rocketmq.v2.AckMessageEntry;
import apache.rocketmq.v2.AckMessageRequest;
import apache.rocketmq.v2.AckMessageResponse;
import apache.rocketmq.v2.AckMessageResultEntry;
import apache.rocketmq.v2.Resource;
import apache.rocketmq.v2.Status;
import dev.lanekeeper.common.broker.ClientCalls;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import net.javacrumbs.futureconverter.java8guava.FutureConverter;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.impl.ClientImpl;
import org.apache.rocketmq.client.java.message.MessageViewImpl;

/**
 * Acknowledges the messages of one receive call in one request. The protocol supports this, but the
 * client's API does not. Individual acknowledgement requests are the broker's largest per-message
 * cost. Thread-safe.
 */
final class BulkAcknowledger {
  private final ClientImpl client;
  private final Resource consumerGroup;

  BulkAcknowledger(ClientImpl client, String consumerGroup) {
    this.client = client;
    this.consumerGroup = resource(consumerGroup);
  }

  private Resource resource(String name) {
    return Resource.newBuilder()
        .setResourceNamespace(client.getClientConfiguration().getNamespace())
        .setName(name)
        .build();
  }

  /** Acknowledges the messages, and returns a result for each in the same order. */
  List<CompletableFuture<Void>> send(List<MessageView> messages) {
    MessageViewImpl first = (MessageViewImpl) messages.getFirst();
    AckMessageRequest.Builder request =
        AckMessageRequest.newBuilder().setGroup(consumerGroup).setTopic(resource(first.getTopic()));
    for (MessageView message : messages) {
      request.addEntries(
          AckMessageEntry.newBuilder()
              .setMessageId(message.getMessageId().toString())
              .setReceiptHandle(((MessageViewImpl) message).getReceiptHandle()));
    }
    Duration limit = client.getClientConfiguration().getRequestTimeout();
    CompletableFuture<AckMessageResponse> response =
        FutureConverter.toCompletableFuture(
            client.getClientManager().ackMessage(first.getEndpoints(), request.build(), limit));
    return request.getEntriesList().stream()
        .map(entry -> response.thenCompose(all -> ClientCalls.resultOf(status(all, entry))))
        .toList();
  }

  /**
   * Returns the status of one acknowledgement. Matches by receipt handle, because a request can
   * contain the same message id twice if the producer retried a send.
   */
  private static Status status(AckMessageResponse response, AckMessageEntry entry) {
    return response.getEntriesList().stream()
        .filter(result -> result.getReceiptHandle().equals(entry.getReceiptHandle()))
        .map(AckMessageResultEntry::getStatus)
        .findFirst()
        .orElse(response.getStatus());
  }
}
