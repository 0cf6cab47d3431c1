package dev.lanekeeper.e2e.receiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.InProcessCommands;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.TestLedger;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs both programs against servers that all refuse connections without TLS. */
@Execution(ExecutionMode.CONCURRENT)
class TlsIT {
  private static final String OTHER_AUTHORITY = "--tls-ca=src/test/resources/other-authority.crt";
  private static final TestLedger LEDGER = TestLedger.interleaved(2, 3, 1);
  private static final AtomicInteger TOPICS = new AtomicInteger();
  private static LocalTestBroker broker;

  private final String name = "tls-" + TOPICS.incrementAndGet();
  private Programs programs;
  private LedgerDatabase database;

  @BeforeAll
  static void startBroker() {
    broker = LocalTestBroker.startWith("--tls=enforcing");
  }

  @AfterAll
  static void stopBroker() {
    broker.close();
  }

  @BeforeEach
  void createTopic(@TempDir Path folder) {

    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    programs = new Programs(folder, broker, name, name);
    database = new LedgerDatabase(DatabaseProduct.H2, folder);
  }

  @ParameterizedTest
  @CsvSource({"simple, true", "push, true", "pull, true", "pull, false"})
  void everyConnectionIsEncrypted(String mode, boolean verifies) throws Exception {
    String tls = verifies ? "--tls-ca=" + broker.certificate() : "--tls";
    String nameServer = "--name-server=" + broker.nameServer();

    assertExit(0, programs.replayMore(LEDGER, tls));
    ProgramResult run = programs.drain(database, "5s", "--mode=" + mode, nameServer, tls);

    assertThat(database.balances()).isEqualTo(LEDGER.balances());
    assertThat(run.stderr()).doesNotContain("not known", "closed the connection");
    String since = Instant.now().minusSeconds(3600).toString();
    assertExit(0, programs.operate(database, "pause", "--reason=test"));
    assertExit(
        0, programs.operate(database, "rewind", "--to", since, "--reason=test", nameServer, tls));
    assertExit(
        0,
        InProcessCommands.worker(
            List.of(
                "outbox",
                "resync",
                "--db=" + database.url(),
                "--topic=" + name,
                "--since=" + since,
                "--dry-run",
                nameServer,
                tls)));
  }

  @ParameterizedTest
  @CsvSource({"simple, enforce", "simple, off", "push, off", "pull, enforce"})
  void workerRefusesAnUntrustedServer(String mode, String preflight) {
    ProgramResult run =
        programs.run(
            database,
            "--mode=" + mode,
            "--preflight=" + preflight,
            "--until-idle=1s",
            OTHER_AUTHORITY);

    assertExit(78, run);
    assertThat(run.stderr()).contains("is not trusted", "check --tls-ca");
  }

  @Test
  void producerRefusesAnUntrustedServer() throws Exception {
    ProgramResult replay = programs.replayMore(LEDGER, OTHER_AUTHORITY);

    assertExit(78, replay);
    assertThat(replay.stderr()).contains("is not trusted", "check --tls-ca");
  }

  /** The option makes the programs treat this broker like a remote one. */
  @ParameterizedTest
  @CsvSource({"simple", "pull"})
  void certificateThatNobodyTrustsIsAnOpenDecision(String mode) throws Exception {
    ProgramResult run = programs.run(database, "--mode=" + mode, "--preflight=off", "--tls-verify");
    ProgramResult replay = programs.replayMore(LEDGER, "--tls-verify");

    for (ProgramResult refused : List.of(run, replay)) {
      assertExit(78, refused);
      assertThat(refused.stderr().lines().map(String::strip))
          .contains("--tls-ca ca.pem", "--no-tls-verify", "--no-tls");
    }
  }

  /** Needs a process, because the trust store belongs to the JVM. */
  @Test
  void certificateThatTheJvmTrustsNeedsNoDecision(@TempDir Path folder) throws Exception {
    KeyStore trusted = KeyStore.getInstance("JKS");
    trusted.load(null, null);
    Path store = folder.resolve("trusted.jks");
    try (InputStream in = Files.newInputStream(broker.certificate());
        OutputStream out = Files.newOutputStream(store)) {
      trusted.setCertificateEntry(
          "broker", CertificateFactory.getInstance("X.509").generateCertificate(in));
      trusted.store(out, new char[0]);
    }
    Programs trusting =
        new Programs(
            folder,
            broker.endpoints().replace("127.0.0.1", "localhost"),
            name,
            name,
            Map.of("JAVA_TOOL_OPTIONS", "-Djavax.net.ssl.trustStore=" + store));

    assertExit(0, trusting.replayMore(LEDGER, "--tls-verify"));
  }

  @Test
  void pullModeWithoutTlsNamesTheOption() {
    ProgramResult run = programs.run(database, "--mode=pull", "--until-idle=1s");

    assertExit(69, run);
    assertThat(run.stderr()).contains("if it requires TLS, use --tls").doesNotContain("null");
  }

  private static void assertExit(int code, ProgramResult result) {
    assertThat(result.exitCode()).as(result.stderr()).isEqualTo(code);
  }
}
