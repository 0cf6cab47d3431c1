package dev.lanekeeper.e2e.processing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.luben.zstd.Zstd;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Endpoint;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker with the HTTP handler, and messages of a producer that sets no properties. */
@ExtendWith(BrokerExtension.class)
class HttpWorkerIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final String RECEIPT = "{\"receipt\":\"" + "r".repeat(586) + "\"}";
  private static final int MESSAGES = 12;

  /** The fewest retries with which five attempts pass the checks of a start. */
  private static final int RETRY_MAX_TIMES = 5;

  private final Path folder;
  private final TestBroker broker;
  private final Programs programs;
  private final LedgerDatabase database;
  @AutoClose private final Sender sender;
  @AutoClose private final Endpoint endpoint = new Endpoint();

  HttpWorkerIT(TestBroker broker, @TempDir Path folder) throws Exception {
    String name = "http-" + UUID.randomUUID();
    broker.createTopic(name, 1);
    broker.createGroup(name, RETRY_MAX_TIMES);
    this.folder = folder;
    this.broker = broker;
    this.programs = new Programs(folder, broker, name, name);
    this.database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    this.sender = new Sender(broker.endpoints(), name);
  }

  /** HttpClient chooses its decoders by the class path, so only the jar itself shows them. */
  @Test
  void packagedJarDecodesEveryEncodingThatItOffersAndWarnsOnce() throws Exception {
    for (int message = 0; message < MESSAGES; message++) {
      endpoint.answers(compressedWithOffer(message));
      sender.sendPlain("c-" + message, "p-" + message, "{}");
    }

    try (RunningProgram worker =
        programs.workerProcess(database, options("--handler=http " + plainSecret()))) {
      awaitRows("select count(*) from inbox where fate = 'applied'", Integer.toString(MESSAGES));
      worker.terminate();
      List<String> log = programs.drain(worker).stderr().lines().toList();

      assertThat(database.query("select distinct result from inbox")).containsExactly(RECEIPT);
      assertThat(headers("Accept-Encoding")).containsOnly("gzip, x-gzip, deflate");
      assertThat(log).noneMatch(line -> line.contains(" ERROR "));
      assertThat(log).filteredOn(line -> line.matches(".* WARN .*whsec_.*")).hasSize(1);
      assertThat(log)
          .filteredOn(line -> line.matches(".* WARN .*--http-content-type.*"))
          .hasSize(1);
    }
  }

  /** Before such a library joins the jar, check what HttpClient does with its version. */
  @Test
  void zstdIsTheOnlyOptionalLibraryOfHttpClientInTheJar() throws IOException {
    try (JarFile jar = new JarFile(Jars.worker().toFile())) {
      List<String> entries = jar.stream().map(JarEntry::getName).toList();

      assertThat(
              List.of(
                  "com/aayushatharva/brotli4j/",
                  "com/github/luben/zstd/",
                  "org/apache/commons/compress/",
                  "org/brotli/",
                  "org/conscrypt/",
                  "org/newsclub/net/unix/"))
          .filteredOn(library -> entries.stream().anyMatch(entry -> entry.startsWith(library)))
          .containsExactly("com/github/luben/zstd/");
    }
  }

  /** The higher default must not stop a worker whose consumer group has few retries. */
  @Test
  void badGatewayParksTheGroupAfterTwelveAttempts() {
    Stream.generate(() -> Endpoint.status(502)).limit(20).forEach(endpoint::answers);
    sender.sendPlain("c-7", "p-1", "{}");

    try (RunningProgram worker =
        programs.worker(
            database, options("--handler=http --backoff-initial=5ms --backoff-max=5ms"))) {
      worker.awaitEvent(TIMEOUT, LogEvent.GIVEN_UP);
    }

    assertThat(endpoint.requests()).hasSize(12);
  }

  @ParameterizedTest
  @ValueSource(ints = {409, 429, 503})
  void statusThatIsRetriedWithoutALimitIsShownAndLeavesTheWorkerHealthy(int status) {
    Stream.generate(() -> Endpoint.status(status, "Retry-After", "1"))
        .limit(TIMEOUT.toSeconds())
        .forEach(endpoint::answers);
    sender.sendPlain("c-7", "p-1", "{}");

    try (RunningProgram worker = programs.worker(database, options("--handler=http"));
        HealthWatch health = HealthWatch.of(worker)) {
      awaitRows("select message_group from deferred_message", "c-7");
      database.execute("update deferred_message set received_at = now() - interval '6' minute");
      worker.awaitEvent(TIMEOUT, LogEvent.KEEPS_FAILING);
      awaitRows("select count(last_error) from attempt", "1");

      assertThat(worker.stderr()).containsPattern("keeps failing.*c-7.* " + status);
      assertThat(programs.groups(database, "explain", "c-7")).contains(" " + status);
      ProgramResult report = programs.operate(database, "status");
      assertThat(report.stdout()).contains("Messages are late", "c-7");
      assertThat(report.exitCode()).isZero();
      assertThat(health.readiness()).containsOnly(true);
      assertThat(health.liveness()).containsOnly(true);
    }
  }

  @Test
  void redriveOfAReplacedMessageHasTheSameKey() throws IOException {
    Path corrected = Files.writeString(folder.resolve("corrected.json"), "{\"amount\":1}");
    endpoint.answers(Endpoint.status(422));
    sender.sendPlain("c-7", "p-1", "{}");

    try (RunningProgram worker = programs.worker(database, options("--handler=http"))) {
      worker.awaitEvent(TIMEOUT, LogEvent.GIVEN_UP);
      programs.groups(database, "replace-head", "c-7", "--body=" + corrected, "--reason=typo");
      programs.groups(database, "redrive", "c-7", "--reason=typo");
    }

    assertThat(endpoint.requests())
        .extracting(Endpoint.Request::body)
        .containsExactly("{}", "{\"amount\":1}");
    assertThat(headers("Idempotency-Key").stream().distinct()).hasSize(1);
  }

  @Test
  void doctorWarnsOfAPlainSecretAndDoesNotCallTheEndpoint() throws IOException {
    String doctor =
        "doctor --endpoints=" + broker.endpoints() + " --handler=http --on-unknown-effect=again ";
    ProgramResult report = programs.operate(database, options(doctor + plainSecret()));

    assertThat(report.exitCode()).as(report.toString()).isZero();
    assertThat(report.stdout()).contains("http (built in", "fix:  echo \"whsec_");
    assertThat(endpoint.requests()).isEmpty();
    assertThat(endpoint.lookups()).isZero();
  }

  /** Responds in the encoding at this position of the request's offers, which repeat. */
  private static Endpoint.Behaviour compressedWithOffer(int position) {
    return (_, exchange) -> {
      String[] offers =
          String.valueOf(exchange.getRequestHeaders().getFirst("Accept-Encoding")).split(", ", -1);
      String encoding = offers[position % offers.length];
      byte[] body = compressed(encoding, RECEIPT.getBytes(UTF_8));
      exchange.getResponseHeaders().add("Content-Encoding", encoding);
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    };
  }

  private static byte[] compressed(String encoding, byte[] body) throws IOException {
    if (encoding.equals("zstd")) {
      return Zstd.compress(body);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream stream =
        encoding.equals("deflate")
            ? new DeflaterOutputStream(bytes)
            : new GZIPOutputStream(bytes)) {
      stream.write(body);
    }
    return bytes.toByteArray();
  }

  private String plainSecret() throws IOException {
    return "--http-secret-file="
        + Files.writeString(folder.resolve("secret"), "a secret of more than 24 bytes");
  }

  private String[] options(String own) {
    return (own + " --dedup-key=key --http-allow-private --http-url=" + endpoint.url())
        .split(" ", -1);
  }

  private List<String> headers(String name) {
    return endpoint.requests().stream()
        .map(request -> String.valueOf(request.headers().getFirst(name)))
        .toList();
  }

  private void awaitRows(String query, String... rows) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(database.query(query)).containsExactly(rows));
  }
}
