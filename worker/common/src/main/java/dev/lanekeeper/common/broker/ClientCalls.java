package dev.lanekeeper.common.broker;

import apache.rocketmq.v2.Code;
import apache.rocketmq.v2.Status;
import dev.lanekeeper.common.output.DurationText;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.rocketmq.client.apis.ClientException;

/**
 * Waits for calls of the RocketMQ client. Besides the declared {@code ClientException}, a call can
 * throw unchecked gRPC exceptions, or never complete if the client is closed meanwhile.
 */
public final class ClientCalls {
  private ClientCalls() {}

  /** Converts the status of a response into a completed or failed future. */
  public static CompletableFuture<Void> resultOf(Status status) {
    return status.getCode() == Code.OK
        ? CompletableFuture.completedFuture(null)
        : CompletableFuture.failedFuture(
            new ClientException(status.getCodeValue(), "", status.getMessage()));
  }

  /** Thrown when a call times out. The call may still have taken effect. */
  public static final class CallTimeoutException extends ClientException {
    private static final long serialVersionUID = 1L;

    private CallTimeoutException(Duration limit, Throwable cause) {
      super("the client has not answered within " + DurationText.of(limit), cause);
    }
  }

  /**
   * Waits for the result of a call.
   *
   * @throws ClientException if the client reports a failure; {@link CallTimeoutException} after the
   *     limit
   * @throws RuntimeException if gRPC reports a failure
   */
  public static <T> T await(CompletableFuture<T> call, Duration limit)
      throws ClientException, InterruptedException {
    return await(call, limit, _ -> {});
  }

  /**
   * Waits for the result of a call.
   *
   * @param late receives the result if it arrives after a timeout or an interrupt
   * @throws ClientException if the client reports a failure; {@link CallTimeoutException} after the
   *     limit
   * @throws RuntimeException if gRPC reports a failure
   */
  public static <T> T await(CompletableFuture<T> call, Duration limit, Consumer<T> late)
      throws ClientException, InterruptedException {
    try {
      return call.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException failure) {
      if (failure.getCause() instanceof ClientException declared) {
        throw declared;
      }
      if (failure.getCause() instanceof RuntimeException unchecked) {
        throw unchecked;
      }
      throw new ClientException(failure);
    } catch (TimeoutException unanswered) {
      var _ = call.thenAccept(late);
      throw new CallTimeoutException(limit, unanswered);
    } catch (InterruptedException interrupted) {
      var _ = call.thenAccept(late);
      throw interrupted;
    }
  }
}
