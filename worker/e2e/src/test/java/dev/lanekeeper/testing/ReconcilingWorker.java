package dev.lanekeeper.testing;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.Reconciliation;
import dev.lanekeeper.program.Program;
import dev.lanekeeper.worker.cli.WorkerCommand;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;

/**
 * The packaged worker with a handler that calls an {@link Endpoint} without a timeout, and
 * reconciles by looking up the idempotency key. System properties set the endpoint's address and
 * the maximum call duration that the handler declares.
 */
public final class ReconcilingWorker {
  static final String ENDPOINT = "asking.endpoint";
  static final String LONGEST_CALL = "asking.longest-call";

  private ReconcilingWorker() {}

  public static void main(String[] arguments) {
    ReconcilingHandler handler =
        new ReconcilingHandler(
            HttpClient.newHttpClient(),
            URI.create(requireNonNull(System.getProperty(ENDPOINT))),
            Duration.parse(requireNonNull(System.getProperty(LONGEST_CALL))));
    System.exit(Program.ofThisProcess().run(WorkerCommand.commandLine(handler), arguments));
  }

  private record ReconcilingHandler(HttpClient client, URI endpoint, Duration longestCall)
      implements EffectHandler {

    @Override
    public Optional<String> call(Message message, IdempotencyKey key) throws Exception {
      HttpResponse<String> response =
          send(
              request(key)
                  .header("ce-partitionkey", message.messageGroup())
                  .header("ce-sequence", message.dedupKey().id())
                  .POST(HttpRequest.BodyPublishers.ofByteArray(message.body())));
      return Optional.of(response.body());
    }

    @Override
    public Reconciliation reconcile(Message message, IdempotencyKey key) throws Exception {
      HttpResponse<String> response = send(request(key).GET());
      return switch (response.statusCode()) {
        case 200 -> Reconciliation.happened(Optional.of(response.body()));
        case 404 -> Reconciliation.didNotHappen();
        default -> throw new EnvironmentException("answered " + response.statusCode());
      };
    }

    @Override
    public Duration longestCall(Message message) {
      return longestCall;
    }

    private HttpRequest.Builder request(IdempotencyKey key) {
      return HttpRequest.newBuilder(endpoint).header("Idempotency-Key", key.quoted());
    }

    private HttpResponse<String> send(HttpRequest.Builder request)
        throws IOException, InterruptedException {
      return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
  }
}
