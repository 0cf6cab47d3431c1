package dev.lanekeeper.pull;

import com.google.common.hash.Hashing;
import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.Causes;
import dev.lanekeeper.common.broker.ClassifiedException;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.ClientThreads;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.send.QueueSelector;
import dev.lanekeeper.common.send.SendTracer;
import dev.lanekeeper.common.tracing.MessageSpans;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.MessageQueueSelector;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.client.producer.selector.SelectMessageQueueByHash;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.exception.RemotingTimeoutException;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Sends directly to the brokers. A message gets the same properties and, by default, the same queue
 * as through a proxy, so its group keeps its order when the mode changes. Not thread-safe.
 */
final class ClassicSender implements MessageSender {

  private static final String PRODUCER_GROUP = "lanekeeper-relay";

  private final DefaultMQProducer producer;
  private final String topic;
  private final MessageQueueSelector selector;
  private final SendTracer tracer;

  /** Creates a sender that is connected. */
  @SuppressWarnings("deprecation") // The client has no other access to its thread pool.
  ClassicSender(
      NameServers nameServers,
      ClientConfiguration configuration,
      String topic,
      QueueSelector selector,
      MessageSpans spans) {
    this.selector =
        switch (selector) {
          case PROXY ->
              (queues, _, group) ->
                  queues.get(Hashing.consistentHash(group.hashCode(), queues.size()));
          case ORDERLY -> new SelectMessageQueueByHash();
        };
    this.topic = nameServers.qualify(topic);
    this.tracer = new SendTracer(spans, topic);
    RequestSigner signer = new RequestSigner(nameServers);
    this.producer = new DefaultMQProducer(nameServers.qualify(PRODUCER_GROUP), signer);
    ClassicClient.configure(producer, nameServers, configuration, topic);
    producer.setSendMsgTimeout((int) configuration.getRequestTimeout().toMillis());
    // A late retry of the client could arrive after the next message, and break the order.
    producer.setRetryTimesWhenSendAsyncFailed(0);
    // "outbox resync" compares the stored bodies with those in the outbox.
    producer.setCompressMsgBodyOverHowmuch(Integer.MAX_VALUE);
    // A broker would otherwise create a missing topic from its template.
    producer.setCreateTopicKey(this.topic);
    ClientThreads.limitPool(producer.getDefaultMQProducerImpl().getAsyncSenderExecutor());
    ClassicClient.verifyServers(producer, signer, nameServers.tls());
    try {
      producer.start();
    } catch (MQClientException failure) {
      throw classify(failure);
    }
  }

  @Override
  public CompletableFuture<Receipt.Stored> send(EventMessage message) {
    return tracer.trace(message, this::sendAsync);
  }

  private CompletableFuture<Receipt.Stored> sendAsync(EventMessage event) {
    Message message = new Message(topic, event.tag(), event.key(), event.body());
    message.getProperties().putAll(event.withPrefixedExtensions().properties());
    message.getProperties().put(MessageConst.PROPERTY_SHARDING_KEY, event.messageGroup());
    Confirmation confirmation = new Confirmation(new CompletableFuture<>());
    try {
      producer.send(message, selector, event.messageGroup(), confirmation);
    } catch (MQClientException | RemotingException failure) {
      confirmation.onException(failure);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      confirmation.onException(interrupted);
    }
    return confirmation.stored();
  }

  record Confirmation(CompletableFuture<Receipt.Stored> stored) implements SendCallback {

    @Override
    public void onSuccess(SendResult result) {
      if (result.getSendStatus() == SendStatus.SEND_OK) {
        stored.complete(
            new Receipt.Stored(
                result.getMsgId(), result.getMessageQueue().getQueueId(), result.getQueueOffset()));
      } else {
        stored.completeExceptionally(
            new ClassifiedException(
                ClientFailure.NOT_DURABLE,
                "broker "
                    + result.getMessageQueue().getBrokerName()
                    + " has the message, but not on its disk or its replica: "
                    + result.getSendStatus(),
                null));
      }
    }

    @Override
    public void onException(Throwable failure) {
      stored.completeExceptionally(classify(failure));
    }
  }

  private static ClassifiedException classify(Throwable failure) {
    List<Throwable> causes = Causes.of(failure);
    Throwable root = causes.getLast();
    String reason = String.valueOf(root.getMessage()).lines().findFirst().orElse("");
    return new ClassifiedException(
        kindOf(root, reason), "sending to the broker failed: " + reason, failure);
  }

  private static ClientFailure kindOf(Throwable failure, String reason) {
    if (failure instanceof RemotingTimeoutException) {
      return ClientFailure.TIMED_OUT;
    }
    int code = ResponseCode.SYSTEM_ERROR;
    if (failure instanceof MQBrokerException refusal) {
      code = refusal.getResponseCode();
    } else if (failure instanceof MQClientException refusal) {
      code = refusal.getResponseCode();
    }
    return switch (code) {
      case ResponseCode.MESSAGE_ILLEGAL -> ClientFailure.REFUSED;
      case ResponseCode.TOPIC_NOT_EXIST -> ClientFailure.TOPIC_NOT_FOUND;
      // A read-only broker or topic has the same code as missing rights.
      case ResponseCode.NO_PERMISSION ->
          reason.contains("forbidden") ? ClientFailure.NO_QUEUE : ClientFailure.UNAUTHORIZED;
      default ->
          reason.contains("AclException") ? ClientFailure.UNAUTHORIZED : ClientFailure.BROKER_ERROR;
    };
  }

  @Override
  public void close() {
    producer.shutdown();
  }
}
