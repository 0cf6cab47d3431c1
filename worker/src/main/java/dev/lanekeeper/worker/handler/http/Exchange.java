package dev.lanekeeper.worker.handler.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.hc.client5.http.async.AsyncExecRuntime;
import org.apache.hc.core5.concurrent.FutureCallback;
import org.apache.hc.core5.http.EntityDetails;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.nio.AsyncResponseConsumer;
import org.apache.hc.core5.http.nio.CapacityChannel;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP request and its response. The status code alone decides whether the request succeeded,
 * so a response body that is too long, ends early or stalls is truncated without an error.
 * Thread-safe.
 */
final class Exchange implements AsyncResponseConsumer<Void> {
  private enum Stage {
    CONNECTING,
    SENT,
    CANCELLED
  }

  private final int limit;
  private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.CONNECTING);
  private final CompletableFuture<HttpResponse> head = new CompletableFuture<>();
  private final CompletableFuture<Boolean> bodyComplete = new CompletableFuture<>();
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private volatile @Nullable AsyncExecRuntime connection;
  private @Nullable FutureCallback<Void> completionCallback;

  /** Creates an exchange that reads at most {@code limit} bytes of the response body. */
  Exchange(int limit) {
    this.limit = limit;
  }

  /**
   * Marks the request as sent on the given connection. Returns false if the request was already
   * cancelled.
   */
  boolean begin(AsyncExecRuntime connected) {
    connection = connected;
    return stage.compareAndSet(Stage.CONNECTING, Stage.SENT);
  }

  /** Cancels the request if it has not been sent, and returns whether this call cancelled it. */
  boolean cancelIfUnsent() {
    return stage.compareAndSet(Stage.CONNECTING, Stage.CANCELLED);
  }

  /**
   * Closes the connection, even during a transfer. Cancelling the HTTP client's future is not
   * enough: that can leave a connection open if it was established while the request was being
   * submitted.
   */
  void disconnect() {
    if (!cancelIfUnsent() && connection != null) {
      connection.discardEndpoint();
    }
  }

  /** Waits for the status and headers of the response. */
  HttpResponse head(Duration timeout)
      throws ExecutionException, TimeoutException, InterruptedException {
    return head.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Waits for the body, and returns the part that arrived within the timeout. */
  ResponseBody body(Duration timeout) throws InterruptedException {
    boolean isComplete;
    try {
      isComplete = bodyComplete.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException | ExecutionException stalled) {
      isComplete = false;
    }
    synchronized (bytes) {
      return new ResponseBody(bytes.toByteArray(), isComplete);
    }
  }

  @Override
  public void informationResponse(HttpResponse response, HttpContext context) {}

  @Override
  public void consumeResponse(
      HttpResponse response,
      @Nullable EntityDetails entity,
      HttpContext context,
      FutureCallback<Void> callback) {
    completionCallback = callback;
    head.complete(response);
    if (entity == null) {
      streamEnd(null);
    }
  }

  @Override
  public void updateCapacity(CapacityChannel channel) throws IOException {
    channel.update(Integer.MAX_VALUE);
  }

  @Override
  public void consume(ByteBuffer source) {
    synchronized (bytes) {
      byte[] part = new byte[Math.min(source.remaining(), limit - bytes.size())];
      boolean fits = part.length == source.remaining();
      source.get(part);
      bytes.write(part, 0, part.length);
      if (!fits) {
        source.position(source.limit());
        bodyComplete.complete(false);
      }
    }
  }

  @Override
  public void streamEnd(@Nullable List<? extends Header> trailers) {
    bodyComplete.complete(true);
    if (completionCallback != null) {
      completionCallback.completed(null);
    }
  }

  @Override
  public void failed(Exception cause) {
    head.completeExceptionally(cause);
    bodyComplete.complete(false);
  }

  @Override
  public void releaseResources() {}
}
