package dev.lanekeeper.core.lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CapacityTest {
  private final Capacity.Pool pool = new Capacity.Pool();
  private final Capacity first = consumer();
  private final Capacity second = consumer();

  @Test
  void consumersWaitForTheSameBudget() throws InterruptedException {
    first.acquireConnection();
    second.acquireConnection();

    assertWaitsUntil(first, second::releaseConnection);
  }

  @Test
  void consumerWithoutAConnectionExceedsTheBudgetButNotTheLimit() throws InterruptedException {
    first.acquireConnection();
    first.acquireConnection();
    second.acquireConnection();

    assertWaitsUntil(consumer(), first::releaseConnection);
  }

  @Test
  void handlersAreNotIdleWhileAnotherConsumerHasTheConnections() {
    first.enqueue();
    first.start();
    assertThat(first.idleHandlers()).isEqualTo(3);

    second.acquireConnection();

    assertThat(first.idleHandlers()).isZero();
  }

  @Test
  void timeIsNotIdleWhileATaskWaitsForAProcessor() {
    AtomicLong now = new AtomicLong();
    Capacity capacity = new Capacity(4, 4, Capacity.Share.unlimited(), now::get);

    capacity.enqueue();
    now.addAndGet(100);
    capacity.start();
    now.addAndGet(7);

    assertThat(capacity.idleTime()).hasNanos(7);
  }

  private Capacity consumer() {
    return new Capacity(4, 4, new Capacity.Share(pool, 2, 3), System::nanoTime);
  }

  private static void assertWaitsUntil(Capacity consumer, Runnable release)
      throws InterruptedException {
    Thread waiter = new Thread(consumer::acquireConnection);
    waiter.start();
    await().until(() -> waiter.getState() == Thread.State.WAITING);
    release.run();
    waiter.join();
  }
}
