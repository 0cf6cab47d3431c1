package dev.lanekeeper.core.receive;

import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.core.message.RawMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.rocketmq.client.apis.message.MessageView;

/**
 * The messages of one queue and receive call that are neither acknowledged nor returned, in their
 * order. The last ones have no body if the {@link ReceiveBudget} has refused them. Only {@link
 * #leased} is thread-safe.
 */
final class QueueShipment {
  private final List<Delivery> accepted = new ArrayList<>();
  private final Deque<Delivery> refused = new ArrayDeque<>();
  private final ReceiveBudget budget;
  private volatile List<Delivery> snapshot;
  private boolean isNext = true;

  QueueShipment(List<Delivery> messages, ReceiveBudget budget) {
    this.snapshot = List.copyOf(messages);
    this.budget = budget;
    messages.forEach(
        message -> (budget.isRefused(message.view()) ? refused : accepted).add(message));
  }

  Stream<Delivery> messages() {
    return Stream.concat(accepted.stream(), refused.stream());
  }

  /** Returns the messages whose leases are still extended. */
  List<Delivery> leased() {
    return snapshot.stream().filter(message -> message.lease().isHeld()).toList();
  }

  /** Returns the leading messages that have a body. */
  List<Delivery> accepted() {
    return List.copyOf(accepted);
  }

  int size() {
    return accepted.size() + refused.size();
  }

  boolean isEmpty() {
    return size() == 0;
  }

  boolean isNext() {
    return isNext;
  }

  /** Notes that earlier messages of the queue must be processed first. */
  void markOvertaking() {
    isNext = false;
  }

  /** Returns the highest number of deliveries among the messages. */
  int deliveries() {
    return messages().mapToInt(Delivery::number).max().orElse(0);
  }

  boolean hasLeases() {
    return messages().allMatch(Delivery::hasLease);
  }

  /** Returns why no message can enter its lane now. */
  Optional<ReturnReason> obstacle(boolean isHalted) {
    if (isHalted) {
      return Optional.of(ReturnReason.UNPROCESSED);
    }
    if (!isNext) {
      return Optional.of(ReturnReason.OVERTAKING);
    }
    return accepted.isEmpty() ? Optional.of(ReturnReason.NO_MEMORY) : Optional.empty();
  }

  /** Asks again whether the shipment is next in its queue, and for the memory that it lacks. */
  void retryAdmission(BrokerCalls calls) {
    isNext = isNext || calls.overtaking(messages().map(Delivery::view).toList()).isEmpty();
    while (!refused.isEmpty()) {
      Optional<MessageView> complete = budget.acceptRefused(refused.getFirst().view());
      if (complete.isEmpty()) {
        return;
      }
      accepted.add(refused.removeFirst().withBodyOf(complete.get()));
    }
  }

  /** Returns the leading messages with their bodies: the accepted ones, or else one refused one. */
  List<RawMessage> nextToStore() {
    return accepted.isEmpty()
        ? List.of(MessageViews.raw(budget.withBody(refused.getFirst().view())))
        : accepted.stream().map(Delivery::raw).toList();
  }

  /** Removes and returns leading messages. Their bytes count until they are released. */
  List<Delivery> remove(int count) {
    List<Delivery> removed = new ArrayList<>();
    while (removed.size() < count) {
      removed.add(accepted.isEmpty() ? refused.removeFirst() : accepted.removeFirst());
    }
    snapshot = messages().toList();
    return removed;
  }

  /** Frees the bytes of removed messages. Do this before the call that unlocks their queue. */
  List<Delivery> release(List<Delivery> removed) {
    budget.release(removed.stream().map(Delivery::view).toList());
    return removed;
  }
}
