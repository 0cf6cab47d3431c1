package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.Proxies;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.ProcessingFixture;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A driver's {@code abort} can wait for a frozen server. */
class BlockingAbortTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final HandlerWatchdog.Limits TIMED_OUT =
      new HandlerWatchdog.Limits(Duration.ofDays(1), Duration.ZERO);

  private final Semaphore handlers = new Semaphore(0);
  private final Semaphore aborts = new Semaphore(0);
  private final CountDownLatch serverAnswers = new CountDownLatch(1);
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);

  @AfterEach
  void close() {
    serverAnswers.countDown();
    fixture.close();
  }

  @Test
  void watchdogEndsOtherHandlersMeanwhile() throws InterruptedException {
    fixture.borrowFrom(
        ApplicationPool.Kind.HIKARI,
        (_, pool) -> Jdbi.create(() -> withBlockingAbort(pool.getConnection())));
    fixture.handlerDoes((_, _) -> {
      handlers.release();
      new CountDownLatch(1).await();
      return Optional.empty();
    });

    Future<Outcome> first = hangAndTimeOut("A");
    Future<Outcome> second = hangAndTimeOut("B");

    assertThat(first).as("its transaction could still commit").isNotDone();
    serverAnswers.countDown();
    for (Future<Outcome> attempt : List.of(first, second)) {
      assertThat(attempt).succeedsWithin(TIMEOUT).isInstanceOf(Outcome.TryAgain.class);
    }
    assertThat(fixture.effects("A")).isEmpty();
  }

  private Future<Outcome> hangAndTimeOut(String group) throws InterruptedException {
    Future<Outcome> attempt = start(() -> fixture.process(unsequenced(group, group + "-1")));
    assertThat(handlers.tryAcquire(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();

    Future<Boolean> check =
        start(() -> {
          fixture.processing().watchdog().check(TIMED_OUT);
          return true;
        });

    assertThat(check).succeedsWithin(TIMEOUT);
    assertThat(aborts.tryAcquire(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    return attempt;
  }

  /** Returns a connection that passes for the driver's own. */
  private Connection withBlockingAbort(Connection connection) {
    return Proxies.proxy(
        Connection.class,
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "isWrapperFor" -> false;
              case "unwrap" -> proxy;
              case "abort" -> {
                aborts.release();
                serverAnswers.await();
                yield Proxies.call(connection, method, arguments);
              }
              default -> Proxies.call(connection, method, arguments);
            });
  }

  private static <T> Future<T> start(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    Thread.ofPlatform().daemon().start(task);
    return task;
  }
}
