package dev.lanekeeper.engine.internal.lane;

import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ConnectionBudgetTest {
  private final ConnectionBudget budget = new ConnectionBudget();
  private final ConnectionBudget.Share first = budget.share(2, 3);
  private final ConnectionBudget.Share second = budget.share(2, 3);

  @Test
  void consumersWaitForTheSameBudget() throws InterruptedException {
    first.acquire();
    second.acquire();

    assertWaitsUntil(first, second::release);
  }

  @Test
  void consumerWithoutAConnectionExceedsTheBudgetButNotTheLimit() throws InterruptedException {
    first.acquire();
    first.acquire();
    second.acquire();

    assertWaitsUntil(budget.share(2, 3), first::release);
  }

  private static void assertWaitsUntil(ConnectionBudget.Share share, Runnable release)
      throws InterruptedException {
    Thread waiter = new Thread(share::acquire);
    waiter.start();
    await().until(() -> waiter.getState() == Thread.State.WAITING);
    release.run();
    waiter.join();
  }
}
