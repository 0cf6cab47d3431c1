package dev.lanekeeper.testing;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.core.fault.Step;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/**
 * Starts workers of one consumer group that call an {@link Endpoint} for each message of a topic,
 * and checks their effects. Not thread-safe.
 */
public final class EffectWorkers {
  /** The signing secret of the http handler. */
  public static final String SECRET = "TGFuZWtlZXBlciBzaWducyB3aXRoIHRoaXMgc2VjcmV0";

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** Tests count the calls, so none may time out because the machine is busy. */
  private static final Duration LONGEST_CALL = Duration.ofSeconds(40);

  private static final int SIGKILL = 128 + 9;

  private final TestBroker broker;
  private final String topic;
  private final String consumerGroup;
  private final Programs programs;
  private final LedgerDatabase database;
  private final Endpoint endpoint;
  private final Path secret;

  /** Creates the consumer group. The topic must exist. */
  public EffectWorkers(
      Path folder,
      TestBroker broker,
      String topic,
      String consumerGroup,
      LedgerDatabase database,
      Endpoint endpoint)
      throws IOException {
    broker.createGroup(consumerGroup, true);
    this.broker = broker;
    this.topic = topic;
    this.consumerGroup = consumerGroup;
    this.programs = new Programs(folder, broker, topic, consumerGroup);
    this.database = database;
    this.endpoint = endpoint;
    this.secret = Files.writeString(folder.resolve("secret"), "whsec_" + SECRET);
  }

  /** Sends sequences 1 and 2 of each message group, named {@code g-0}, {@code g-1} and so on. */
  public void sendTwoEach(int groups) throws Exception {
    try (Sender sender = new Sender(broker.endpoints(), topic)) {
      for (int group = 0; group < groups; group++) {
        sender.send("g-" + group, 1, "test.v1", "{\"n\":1}");
        sender.send("g-" + group, 2, "test.v1", "{\"n\":2}");
      }
    }
  }

  /** Starts a worker with the http handler. */
  public RunningProgram http(String path, String... options) {
    return programs.worker(database, concat(receiveOptions(), httpHandler(path), List.of(options)));
  }

  /** Starts the same worker as a process. */
  public JavaProcess httpProcess(String path) {
    return programs.workerProcess(database, concat(receiveOptions(), httpHandler(path)));
  }

  /** Starts a worker with the http handler that kills itself the nth time it reaches a step. */
  public JavaProcess dyingHttp(Step step, int occurrence) {
    return programs.dyingWorker(
        database, step.label() + ":" + occurrence, concat(receiveOptions(), httpHandler("/")));
  }

  /** Starts a worker whose handler reconciles calls with an unknown outcome. */
  public JavaProcess reconciling(String path, Optional<Step> crashStep) {
    return programs.reconcilingWorker(
        database,
        url(path),
        LONGEST_CALL,
        crashStep.map(Step::label),
        concat(receiveOptions(), List.of("--on-unknown-effect", "reconcile")));
  }

  /** Starts a redrive with the http handler. */
  public JavaProcess redrive(String messageGroup, String path) {
    return programs.startRedrive(database, messageGroup, concat(httpHandler(path)));
  }

  /** Starts a redrive with the http handler that kills itself at a step. */
  public JavaProcess dyingRedrive(String messageGroup, Step step) {
    return programs.dyingRedrive(database, step.label(), messageGroup, concat(httpHandler("/")));
  }

  /** Redrives all parked groups. */
  public ProgramResult redriveAll() throws InterruptedException {
    List<String> command = List.of("groups", "redrive", "--all-parked", "--reason", "mended");
    return programs.operate(database, concat(command, httpHandler("/")));
  }

  /**
   * Kills {@code during} once its call stalls, and waits for the others to kill themselves. Then
   * lets their claims expire.
   */
  public void awaitCrashes(JavaProcess before, JavaProcess during, JavaProcess after)
      throws InterruptedException {
    await().atMost(TIMEOUT).until(() -> endpoint.stalled() >= 1);
    during.kill();
    assertThat(before.await(TIMEOUT).exitCode()).as(before.stderr()).isEqualTo(SIGKILL);
    assertThat(after.await(TIMEOUT).exitCode()).as(after.stderr()).isEqualTo(SIGKILL);
    Jdbi.create(database.url())
        .useHandle(handle -> handle.execute("update effect set claimed_until = current_timestamp"));
  }

  /** Returns the number of applied messages across all consumer groups. */
  public int applied() {
    return database.query("select event_id from inbox where fate = 'applied'").size();
  }

  /**
   * Asserts that the server and the database agree on one effect per message, and that the calls of
   * each message group were in order.
   */
  public void assertOneEffectEach(int messages) {
    assertThat(endpoint.effects())
        .hasSize(messages)
        .doesNotHaveDuplicates()
        .containsExactlyInAnyOrderElementsOf(
            database.query("select '\"' || idempotency_key || '\"' from effect"));
    assertThat(database.query("select distinct state from effect")).containsExactly("done");
    assertThat(sequences().values()).allSatisfy(sequences -> assertThat(sequences).isSorted());
  }

  /** Returns the requested sequences by consumer group and message group. */
  private Map<String, List<String>> sequences() {
    return endpoint.requests().stream()
        .collect(
            groupingBy(
                request -> request.uri().getQuery() + " " + header(request, "ce-partitionkey"),
                mapping(request -> header(request, "ce-sequence"), toList())));
  }

  private static String header(Endpoint.Request request, String name) {
    return String.valueOf(request.headers().getFirst(name));
  }

  private URI url(String path) {
    return endpoint.url().resolve(path + "?" + consumerGroup);
  }

  private static List<String> receiveOptions() {
    return List.of(
        "--start-from=first", // Several consumer groups may share a topic and a database.
        "--concurrency",
        "1",
        "--receive-batch",
        "1",
        "--invisible-time",
        "10s",
        "--max-attempts",
        "20");
  }

  private List<String> httpHandler(String path) {
    List<String> options = new ArrayList<>(List.of("--handler", "http", "--http-allow-private"));
    options.addAll(List.of("--http-url", url(path).toString()));
    options.addAll(List.of("--http-secret-file", secret.toString()));
    options.addAll(List.of("--http-response-timeout", LONGEST_CALL.toSeconds() + "s"));
    return options;
  }

  @SafeVarargs
  @SuppressWarnings("varargs")
  private static String[] concat(List<String>... parts) {
    return Arrays.stream(parts).flatMap(List::stream).toArray(String[]::new);
  }
}
