package dev.lanekeeper.worker.console;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.request.ItemResult;
import dev.lanekeeper.engine.internal.operate.request.Request;
import dev.lanekeeper.engine.internal.operate.request.RequestClient;
import dev.lanekeeper.engine.internal.operate.request.RequestItem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits the console's operator requests, such as redrives, and tracks their progress after the
 * HTTP response has been sent. A request consists of items, such as groups or dead letters.
 * Thread-safe.
 */
final class BackgroundRequests implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(BackgroundRequests.class);

  private final RequestClient client;
  private final ExecutorService executor =
      Executors.newCachedThreadPool(Thread.ofPlatform().name("console-request").factory());

  BackgroundRequests(RequestClient client) {
    this.client = client;
  }

  /**
   * Submits a request, and returns a future for the result of the request's last item.
   *
   * @throws NotPossibleException if the workers are paused, or neither they nor the console can
   *     execute it
   */
  Future<Optional<ItemResult>> submit(Request request, List<RequestItem> items) {
    try {
      RequestClient.Submission submission = client.submitUnlessPaused(request, items);
      return executor.submit(() -> awaitLastResult(request, submission));
    } catch (ProgramException refusal) {
      throw new NotPossibleException(String.valueOf(refusal.getMessage()));
    }
  }

  /**
   * Submits a request for one item and waits for its result. Returns empty if the request is still
   * running after the timeout.
   *
   * @throws NotPossibleException if the request could not be executed
   */
  Optional<ItemResult> execute(
      Request.Kind kind, Operator operator, RequestItem item, Duration timeout) {
    try {
      return Optional.of(
          submit(Request.of(kind, operator, Request.Limits.NONE), List.of(item))
              .get(timeout.toNanos(), TimeUnit.NANOSECONDS)
              .orElseThrow(() -> new NotPossibleException("The request was stopped.")));
    } catch (TimeoutException stillRunning) {
      return Optional.empty();
    } catch (ExecutionException failure) {
      throw new NotPossibleException(
          "The " + kind.label() + " failed: " + ErrorText.brief(failure));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new NotPossibleException("The console is stopping.");
    }
  }

  private static Optional<ItemResult> awaitLastResult(
      Request request, RequestClient.Submission submission) throws InterruptedException {
    AtomicReference<@Nullable ItemResult> last = new AtomicReference<>();
    try {
      submission.await(last::set);
    } catch (RuntimeException failure) {
      log.warn("request {}: {}", request.id(), ErrorText.brief(failure));
      throw failure;
    }
    return Optional.ofNullable(last.get());
  }

  void stop(String id) {
    client.stop(id);
  }

  @Override
  public void close() {
    client.close();
    executor.shutdown();
  }
}
