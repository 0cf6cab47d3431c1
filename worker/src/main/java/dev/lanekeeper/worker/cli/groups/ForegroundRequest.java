package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.engine.internal.operate.request.ItemResult;
import dev.lanekeeper.engine.internal.operate.request.Request;
import dev.lanekeeper.engine.internal.operate.request.RequestClient;
import dev.lanekeeper.engine.internal.operate.request.RequestItem;
import dev.lanekeeper.engine.internal.operate.request.RequestProgress;
import dev.lanekeeper.program.ExitCode;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An operator request, such as a redrive, that a command waits for. On SIGINT or SIGTERM, a
 * shutdown hook stops the request and delays the exit until this object is closed, so that the
 * command can print its results. Not thread-safe.
 */
final class ForegroundRequest implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ForegroundRequest.class);
  private static final long STOP_TIMEOUT_SECONDS = 10;

  private final RequestClient client;
  private final Request request;
  private final HandlerPrompt prompt;
  private final Thread shutdownHook = new Thread(this::stop, "stop-request");
  private final CountDownLatch submitted = new CountDownLatch(1);
  private final CountDownLatch closed = new CountDownLatch(1);

  /**
   * @param client submits the request; closed by {@link #close}
   */
  ForegroundRequest(RequestClient client, Request request, HandlerPrompt prompt) {
    this.client = client;
    this.request = request;
    this.prompt = prompt;
  }

  /**
   * Submits the request and waits until it has ended.
   *
   * @param listener receives the result of each item, such as a group to redrive, in the order of
   *     the items
   */
  RequestProgress run(List<RequestItem> items, Consumer<ItemResult> listener)
      throws InterruptedException {
    Runtime.getRuntime().addShutdownHook(shutdownHook);
    RequestClient.Submission submission;
    try {
      submission = client.submit(request, items);
    } finally {
      submitted.countDown();
    }
    return submission.await(listener);
  }

  /** Returns the exit code for a request that has ended. */
  static ExitCode exitCode(RequestProgress end) {
    return switch (end.state()) {
      case DONE -> end.failed() == 0 ? ExitCode.OK : ExitCode.DATA;
      case CANARY_FAILED, STOPPED -> ExitCode.DATA;
      case NEW, STARTED, UNAVAILABLE, ABANDONED, WITHDRAWN -> ExitCode.TEMPORARY;
    };
  }

  private void stop() {
    if (prompt.isOpen() && submitted.getCount() > 0) {
      return; // Nothing is stored yet.
    }
    try {
      submitted.await(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
      client.stop(request.id());
      if (!prompt.isOpen()) {
        closed.await(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException failure) {
      log.warn(
          "cannot stop request {}; use 'stop-request': {}", request.id(), ErrorText.brief(failure));
    }
  }

  @Override
  public void close() {
    client.close();
    closed.countDown();
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException shuttingDown) {
      // The JVM is already shutting down, so the hook cannot be removed. It ends by itself.
    }
  }
}
