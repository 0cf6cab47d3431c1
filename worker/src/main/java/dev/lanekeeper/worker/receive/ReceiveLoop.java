package dev.lanekeeper.worker.receive;

import dev.lanekeeper.program.Listeners;
import dev.lanekeeper.program.broker.Lease;
import dev.lanekeeper.worker.lane.LaneScheduler;
import dev.lanekeeper.worker.message.RawMessage;
import dev.lanekeeper.worker.process.Outcome;
import dev.lanekeeper.worker.trace.MessageTraces;
import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives, has processed and acknowledges, over and over, in one thread. Messages of a batch may
 * settle in any order; each is acknowledged when it and all before it are settled, since the broker
 * commits by offset, and a later one can carry the offset past an earlier one when the broker has
 * lost its order lock (worker/design.md, "The two receivers"). The answers of a batch are waited
 * for together.
 */
final class ReceiveLoop implements Runnable {

  /** What a loop is made with. */
  record Parts(
      SimpleCalls calls,
      LaneScheduler lanes,
      OptionalInt batch,
      Duration invisibleTime,
      ScheduledExecutorService timer,
      LongSupplier nanoTime,
      ReceiveSwitch receiving,
      ClientWatchdog watchdog,
      Sleeper sleeper,
      Listeners<ReceiveListener> listeners,
      MessageTraces traces) {}

  private static final Logger log = LoggerFactory.getLogger(ReceiveLoop.class);

  private static final IntervalFunction PAUSES =
      IntervalFunction.ofExponentialRandomBackoff(
          Duration.ofMillis(200), 2, 0.5, Duration.ofSeconds(10));

  private final Parts parts;
  private final Consumer<Throwable> onFatal;
  private final BatchSize batch;
  private volatile boolean cutOff;
  private int failuresInARow;

  ReceiveLoop(Parts parts, Consumer<Throwable> onFatal) {
    this.parts = parts;
    this.onFatal = onFatal;
    this.batch = new BatchSize(parts.batch());
  }

  @Override
  public void run() {
    try {
      while (parts.receiving().awaitRunning()) {
        List<SimpleDelivery> received = receive();
        long began = parts.nanoTime().getAsLong();
        work(received);
        batch.settled(received.size(), Duration.ofNanos(parts.nanoTime().getAsLong() - began));
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } catch (Throwable failure) {
      // A loop that ends in silence would keep its messages, and with them their queues.
      onFatal.accept(failure);
      throw failure;
    }
  }

  private List<SimpleDelivery> receive() throws InterruptedException {
    parts.watchdog().receiveStarted();
    parts.listeners().tell(ReceiveListener::receiveStarted);
    Instant asked = parts.traces().now();
    List<MessageView> views;
    try {
      views = parts.calls().receive(batch.next(), parts.invisibleTime());
    } catch (ClientException | RuntimeException failure) {
      failuresInARow++;
      parts.listeners().tell(listener -> listener.receiveFailed(failure));
      parts.receiving().sleep(Duration.ofMillis(PAUSES.apply(failuresInARow)));
      return List.of();
    }
    failuresInARow = 0;
    parts.watchdog().receiveEnded();
    parts.listeners().tell(listener -> listener.received(views.size()));
    return parts.calls().admit(views).stream().map(view -> delivery(view, asked)).toList();
  }

  private SimpleDelivery delivery(MessageView view, Instant asked) {
    Lease lease =
        new Lease(
            parts.calls()::changeInvisibleTime,
            view,
            parts.invisibleTime(),
            parts.nanoTime(),
            parts.timer(),
            accepted -> parts.listeners().tell(listener -> listener.extended(accepted)));
    RawMessage message = Views.raw(view);
    return new SimpleDelivery(
        parts.calls(),
        view,
        message,
        lease,
        parts.sleeper(),
        parts.listeners(),
        parts.traces().received(message, asked));
  }

  private void work(List<SimpleDelivery> deliveries) throws InterruptedException {
    List<CompletableFuture<Outcome>> outcomes =
        parts.lanes().submit(deliveries.stream().map(SimpleDelivery::delivered).toList());
    List<SimpleDelivery> acknowledged = new ArrayList<>();
    List<CompletableFuture<Void>> handedBack = new ArrayList<>();
    int done = 0;
    try {
      while (done < deliveries.size()) {
        awaitOutcome(outcomes.get(done), acknowledged);
        LaneScheduler.await(outcomes.get(done));
        int settled = settled(outcomes.subList(done, outcomes.size()));
        if (settled > 0 && handedBack.isEmpty()) {
          List<SimpleDelivery> together = deliveries.subList(done, done + settled);
          SimpleDelivery.acknowledge(together);
          acknowledged.addAll(together);
          done += settled;
        } else {
          handedBack.add(deliveries.get(done).handBack());
          done++;
        }
      }
      awaitAnswers(List.copyOf(acknowledged), acknowledged);
      awaitHandedBack(handedBack);
    } catch (InterruptedException stopped) {
      acknowledged.forEach(SimpleDelivery::leave);
      cutOff(deliveries.subList(done, deliveries.size()), handedBack);
      throw stopped;
    }
  }

  /** How many messages in a row are settled by now. */
  private static int settled(List<CompletableFuture<Outcome>> outcomes) {
    int settled = 0;
    while (settled < outcomes.size()
        && outcomes.get(settled).getNow(new Outcome.Nothing()) instanceof Outcome.Settled) {
      settled++;
    }
    return settled;
  }

  /**
   * Returns when the outcome is there. An acknowledge that fails meanwhile is tried again at once,
   * or its lease would end while others of the batch are in work.
   */
  private static void awaitOutcome(
      CompletableFuture<Outcome> outcome, List<SimpleDelivery> acknowledged)
      throws InterruptedException {
    while (!outcome.isDone() && !acknowledged.isEmpty()) {
      SimpleDelivery.awaitFirst(outcome, acknowledged);
      awaitAnswers(acknowledged.stream().filter(SimpleDelivery::isAnswered).toList(), acknowledged);
    }
  }

  /** Takes each off the list as soon as its answer is there, and is counted. */
  private static void awaitAnswers(List<SimpleDelivery> some, List<SimpleDelivery> acknowledged)
      throws InterruptedException {
    for (SimpleDelivery delivery : some) {
      delivery.awaitAcknowledged();
      acknowledged.remove(delivery);
    }
  }

  private static void awaitHandedBack(List<CompletableFuture<Void>> handedBack)
      throws InterruptedException {
    try {
      CompletableFuture.allOf(handedBack.toArray(CompletableFuture<?>[]::new)).get();
    } catch (ExecutionException impossible) {
      throw new IllegalStateException("a failure to hand back is told as an answer", impossible);
    }
  }

  /** Else they would come again, to other workers only when their leases end. */
  private void cutOff(List<SimpleDelivery> left, List<CompletableFuture<Void>> handedBack) {
    cutOff = !left.isEmpty() || !handedBack.stream().allMatch(CompletableFuture::isDone);
    CompletableFuture<?>[] goingBack =
        Stream.concat(left.stream().map(SimpleDelivery::cutOff), handedBack.stream())
            .toArray(CompletableFuture<?>[]::new);
    try {
      CompletableFuture.allOf(goingBack)
          .get(parts.calls().limit().toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException failure) {
      log.debug("interrupted messages are delivered again when their leases end", failure);
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
  }

  /** Whether messages were in hand when the thread was interrupted. */
  boolean wasCutOff() {
    return cutOff;
  }
}
