package dev.lanekeeper.worker.lane;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class WorkerPoolTest {
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
  private final List<Throwable> fatal = new CopyOnWriteArrayList<>();
  private final WorkerPool workerPool = new WorkerPool(threads, fatal::add);

  @AfterEach
  void close() {
    threads.shutdownNow();
  }

  @Test
  @DisplayName("what a pass throws is told and not thrown at its caller, whose place is free again")
  void fatal() {
    OutOfMemoryError failure = new OutOfMemoryError("in a handler");

    boolean ran =
        workerPool.runHere(
            () -> {
              throw failure;
            });

    assertThat(ran).isTrue();
    assertThat(fatal).containsExactly(failure);
    assertThat(workerPool.busy()).isZero();
  }

  @Test
  @DisplayName("a caller finds no place while as many passes run as may")
  void full() {
    assertThat(workerPool.runHere(() -> assertThat(workerPool.runHere(() -> {})).isFalse()))
        .isTrue();
    assertThat(fatal).isEmpty();
  }
}
