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
 * Receives a batch, submits it to the lanes and acknowledges it, repeatedly in one thread. Messages
 * may settle in any order, but are acknowledged in the order of receipt. If the broker has lost its
 * order lock, a later acknowledgement would move the offset past an unsettled message
 * (worker/design.md, "The two receivers").
 */
final class ReceiveLoop implements Runnable {

  /** The dependencies and settings of a loop. */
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
      // Stop the worker, because the messages of a dead loop would block their queues.
      onFatal.accept(failure);
      throw failure;
    }
  }

  private List<SimpleDelivery> receive() throws InterruptedException {
    parts.watchdog().receiveStarted();
    parts.listeners().notifyListeners(ReceiveListener::receiveStarted);
    Instant asked = parts.traces().now();
    List<MessageView> views;
    try {
      views = parts.calls().receive(batch.next(), parts.invisibleTime());
    } catch (ClientException | RuntimeException failure) {
      failuresInARow++;
      parts.listeners().notifyListeners(listener -> listener.receiveFailed(failure));
      parts.receiving().sleep(Duration.ofMillis(PAUSES.apply(failuresInARow)));
      return List.of();
    }
    failuresInARow = 0;
    parts.watchdog().receiveEnded();
    parts.listeners().notifyListeners(listener -> listener.received(views.size()));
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
            accepted -> parts.listeners().notifyListeners(listener -> listener.extended(accepted)));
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

  /** Returns the number of leading messages that are settled. */
  private static int settled(List<CompletableFuture<Outcome>> outcomes) {
    int settled = 0;
    while (settled < outcomes.size()
        && outcomes.get(settled).getNow(new Outcome.Nothing()) instanceof Outcome.Settled) {
      settled++;
    }
    return settled;
  }

  /**
   * Waits for an outcome. Meanwhile retries failed acknowledgements, whose leases would otherwise
   * end.
   */
  private static void awaitOutcome(
      CompletableFuture<Outcome> outcome, List<SimpleDelivery> acknowledged)
      throws InterruptedException {
    while (!outcome.isDone() && !acknowledged.isEmpty()) {
      SimpleDelivery.awaitFirst(outcome, acknowledged);
      awaitAnswers(acknowledged.stream().filter(SimpleDelivery::isAnswered).toList(), acknowledged);
    }
  }

  /** Waits for each acknowledgement, and removes it from the pending list. */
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

  /**
   * Returns interrupted messages to the broker, so that other workers need not wait for their
   * leases.
   */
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

  /** Returns whether the loop had unfinished messages when it was interrupted. */
  boolean wasCutOff() {
    return cutOff;
  }
}
