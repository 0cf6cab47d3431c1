package dev.lanekeeper.e2e.receiving;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests startup against a server with access control and without TLS. Each configuration mistake is
 * reported promptly, in one line, and without the secret. Also shows that the RocketMQ client
 * accepts an untrusted certificate.
 */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class AccessControlIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String NAME = "acl";
  private static final String SECRET = "right-" + UUID.randomUUID();
  private static final String WRONG_SECRET = "wrong-" + UUID.randomUUID();
  private static final TestLedger LEDGER = TestLedger.interleaved(2, 3, 1);

  private static LocalTestBroker broker;

  @TempDir Path folder = Path.of("");

  @BeforeAll
  static void startBroker(@TempDir Path secrets) throws IOException {
    Path file = secrets.resolve("credentials");
    Files.writeString(file, "accessKey: tester\nsecretKey: " + SECRET + "\n");
    broker =
        LocalTestBroker.startWith(
            "--credentials-file", file.toString(), "--tls", "disabled", "--remoting");
    broker.createTopic(NAME, 2);
    broker.createGroup(NAME, true);
  }

  @AfterAll
  static void stopBroker() {
    broker.close();
  }

  @Test
  void ledgerIsSentAndAppliedWithValidCredentials() throws Exception {
    Map<String, String> valid = credentials("tester", SECRET);

    ProgramResult sent = replay(valid).await(TIMEOUT);
    assertThat(sent.exitCode()).as(sent.stderr()).isZero();
    ProgramResult applied =
        worker(valid, "--until-idle=5s", "--name-server=" + nameServers()).await(TIMEOUT);
    assertThat(applied.exitCode()).as(applied.stderr()).isZero();

    assertThat(new LedgerDatabase(DatabaseProduct.H2, folder).balances())
        .as(applied.stderr())
        .isEqualTo(LEDGER.balances());
    assertThat(applied.stderr())
        .contains("it starts at the first of 6 messages")
        .doesNotContain("access denied", "not known");
    assertThat(broker.lag(NAME, NAME)).isZero();
    assertNotLeaked(SECRET, folder);
    assertNotLeaked(SECRET, broker.data());
  }

  @Test
  void pullModeSignsAllRequestsToTheRemotingPortOfAProxy() throws Exception {
    broker.createTopic("acl-remoting", 2);
    broker.createGroup("acl-remoting", true);
    Programs signed =
        new Programs(folder, broker, "acl-remoting", "acl-remoting")
            .with(credentials("tester", SECRET));
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.H2, folder);
    signed.replay(LEDGER);

    ProgramResult run =
        signed.stopAfter(
            LEDGER.size(),
            Fate.APPLIED,
            signed.workerProcess(database, "--mode=pull", "--name-server=" + broker.remoting()));

    assertThat(database.balances()).isEqualTo(LEDGER.balances());
    assertThat(run.stderr()).doesNotContain("access denied", "cannot be null", "bname");
    await().atMost(TIMEOUT).until(() -> broker.lag("acl-remoting", "acl-remoting") == 0);
  }

  @Test
  void remotingPortWithoutCredentialsIsReported() {
    assertOneLineError(
        programs()
            .run(
                new LedgerDatabase(DatabaseProduct.H2, folder),
                "--mode=pull",
                "--name-server=" + broker.remoting()),
        "LANEKEEPER_ACCESS_KEY");
  }

  @Test
  void nameServerWithoutTlsSupportIsReported() {
    ProgramResult run =
        programs().run(new LedgerDatabase(DatabaseProduct.H2, folder), "--mode=pull", "--tls");

    assertThat(run.exitCode()).as(run.stderr()).isEqualTo(69);
    assertThat(run.stderr()).contains("the TLS handshake failed", "--no-tls");
  }

  @Test
  void newGroupDoesNotStartWithoutItsStartOffset() {
    ProgramResult result =
        programs()
            .run(
                new LedgerDatabase(DatabaseProduct.H2, folder),
                "--preflight=off",
                "--name-server=" + nameServers());

    assertThat(result.exitCode()).as(result.stderr()).isEqualTo(69);
    assertThat(result.stderr()).contains("start offset", "access denied", "LANEKEEPER_ACCESS_KEY");
  }

  /** Returns a list of several host names. */
  private static String nameServers() {
    String address = broker.nameServer().replace("127.0.0.1", "localhost");
    return address + ";" + address;
  }

  @Test
  void missingCredentialsAreReported() throws Exception {
    assertOneLineError(
        programs().replay(ledger()),
        broker.endpoints() + " requires credentials, and none are set");
    assertOneLineError(
        programs().run(new LedgerDatabase(DatabaseProduct.H2, folder)),
        "the proxy requires credentials, and none are set");
  }

  @Test
  void wrongSecretIsRefused() throws Exception {
    Map<String, String> wrong = credentials("tester", WRONG_SECRET);
    try (JavaProcess replay = replay(wrong);
        JavaProcess worker = worker(wrong)) {
      assertOneLineError(replay.await(TIMEOUT), broker.endpoints() + " refuses these credentials");
      assertOneLineError(worker.await(TIMEOUT), "the proxy refuses these credentials");
    }
    assertNotLeaked(WRONG_SECRET, folder);
    assertNotLeaked(WRONG_SECRET, broker.data());
  }

  @Test
  void unknownUserIsRefused() throws Exception {
    try (JavaProcess replay = replay(credentials("nobody", SECRET))) {
      assertOneLineError(replay.await(TIMEOUT), broker.endpoints() + " refuses these credentials");
    }
  }

  @Test
  void proxyWithoutTlsSupportIsReported() throws Exception {
    String expected = "TLS is on, but %s does not support it".formatted(broker.endpoints());
    assertOneLineError(programs().replay(ledger(), "--tls"), expected);
    assertOneLineError(
        programs().run(new LedgerDatabase(DatabaseProduct.H2, folder), "--tls"), expected);
  }

  /** Without {@code --tls-ca}, every certificate is accepted. */
  @Test
  void selfSignedCertificateIsAccepted(TestBroker tlsBroker) throws Exception {
    tlsBroker.createTopic("acl-tls", 1);

    ProgramResult sent =
        new Programs(folder, tlsBroker, "acl-tls", "unused").replay(ledger(), "--tls");

    assertThat(sent.exitCode()).as(sent.stderr()).isZero();
  }

  /** Returns programs that run without credentials in their environment. */
  private Programs programs() {
    return new Programs(folder, broker, NAME, NAME);
  }

  private String ledger() {
    return LEDGER.write(folder.resolve("ledger.csv")).toString();
  }

  private static Map<String, String> credentials(String user, String secret) {
    return Map.of("LANEKEEPER_ACCESS_KEY", user, "LANEKEEPER_SECRET_KEY", secret);
  }

  private JavaProcess replay(Map<String, String> environment) {
    List<String> all = new ArrayList<>(List.of("-jar", Jars.producerTool().toString()));
    all.addAll(List.of("replay", ledger()));
    all.addAll(connectionOptions());
    return JavaProcess.start(folder, environment, all);
  }

  private JavaProcess worker(Map<String, String> environment, String... options) {
    List<String> all = new ArrayList<>(List.of("-jar", Jars.worker().toString(), "run"));
    all.addAll(List.of("--db", new LedgerDatabase(DatabaseProduct.H2, folder).url()));
    all.addAll(List.of("--group", NAME, "--handler=ledger", "--http-port", "0"));
    all.addAll(connectionOptions());
    all.addAll(List.of(options));
    return JavaProcess.start(folder, environment, all);
  }

  /** Returns the connection options, with debug logging so that a leaked secret would show. */
  private List<String> connectionOptions() {
    return List.of(
        "--namespace=tenant", // Apache's servers ignore it.
        "--endpoints",
        broker.endpoints(),
        "--topic",
        NAME,
        "--client-log-dir",
        folder.resolve("client-log").toString(),
        "--client-log-level",
        "debug");
  }

  private static void assertOneLineError(ProgramResult result, String part) {
    assertThat(result.exitCode()).as(result.stderr()).isEqualTo(78);
    assertThat(result.stderr().lines().filter(line -> line.startsWith("error: ")))
        .as(result.stderr())
        .singleElement()
        .asString()
        .contains(part);
    assertThat(result.stderr()).doesNotContain("\tat ").doesNotContain("Exception");
  }

  /** Asserts that no file under the folder, whether captured output or log, contains the secret. */
  private static void assertNotLeaked(String secret, Path folder) {
    // The running broker replaces its files, so a listed one can be gone.
    List<Path> leaks =
        await()
            .atMost(TIMEOUT)
            .ignoreException(UncheckedIOException.class)
            .until(() -> filesWith(secret, folder), _ -> true);
    assertThat(leaks).isEmpty();
  }

  private static List<Path> filesWith(String text, Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).filter(file -> fileContains(file, text)).toList();
    }
  }

  private static boolean fileContains(Path file, String text) {
    try {
      return Files.readString(file, ISO_8859_1).contains(text);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
