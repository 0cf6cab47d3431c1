package dev.lanekeeper.e2e.packaging;

import static dev.lanekeeper.e2e.packaging.Containers.TIMEOUT;
import static dev.lanekeeper.e2e.packaging.Containers.docker;
import static dev.lanekeeper.e2e.packaging.Containers.get;
import static dev.lanekeeper.e2e.packaging.Containers.readable;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.PortBinding;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.ContainerTestBroker;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.TestLedger;
import dev.lanekeeper.testing.WireSender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.BindMode;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.startupcheck.OneShotStartupCheckStrategy;
import org.testcontainers.containers.wait.strategy.Wait;

/** Our three images do their jobs with a read-only file system, and without root. */
@Tag("long")
class ImagesIT {
  private static final String TOOL = "lanekeeper/producer-tool:test";
  private static final String WALLET = "lanekeeper/wallet:test";
  private static final String SECRET = "/run/secrets/secret";
  private static final int METRICS_PORT = 9464;
  private static final int POSTGRES_PORT = 5432;

  private final Path folder;
  private final Path secret;
  private final LedgerDatabase database;

  @AutoClose
  private final GenericContainer<?> postgres = new GenericContainer<>(Containers.POSTGRES);

  @AutoClose private final ContainerTestBroker broker = ContainerTestBroker.start();

  @BeforeAll
  static void build() throws Exception {
    Containers.assumeBaseImages();
    docker("build", "-f", "ops/container/worker.Dockerfile", "-t", workerImage(), "worker/target");
    docker(
        "build",
        "-f",
        "ops/container/producer-tool.Dockerfile",
        "-t",
        TOOL,
        "producer-tool/target");
    docker("build", "-t", WALLET, "ops/wallet");
  }

  /** Returns the name on which the wallet's image builds. */
  private static String workerImage() throws IOException {
    return "lanekeeper/worker:" + Checkout.version();
  }

  ImagesIT(@TempDir Path folder) throws IOException {
    String password = UUID.randomUUID().toString();
    this.folder = folder;
    this.secret = readable(Files.writeString(folder.resolve("secret"), password));
    publish(postgres, POSTGRES_PORT)
        .withEnv(
            Map.of(
                "POSTGRES_DB", "shop", "POSTGRES_USER", "shop", "POSTGRES_PASSWORD_FILE", SECRET))
        .withFileSystemBind(secret.toString(), SECRET, BindMode.READ_ONLY)
        .waitingFor(Wait.forSuccessfulCommand("pg_isready -h 127.0.0.1"))
        .start();
    this.database =
        new LedgerDatabase(
            "jdbc:postgresql://127.0.0.1:%d/shop?user=shop&password=%s"
                .formatted(postgres.getMappedPort(POSTGRES_PORT), password));
  }

  @Test
  void workerBooksTheLedgerOfTheToolAndReadsZstd() throws Exception {
    TestLedger ledger = TestLedger.interleaved(20, 5, 1);

    try (GenericContainer<?> worker = worker(workerImage(), "ledger");
        WireSender sender = new WireSender(broker, "ledger")) {
      worker.start();
      replay(ledger.write(folder.resolve("ledger.csv")), "--topic=ledger");
      sender.sendCompressed("zstd", "no-record");

      await()
          .atMost(TIMEOUT)
          .untilAsserted(() -> {
            assertThat(database.balances()).isEqualTo(ledger.balances());
            assertThat(database.query("select convert_from(body, 'UTF8') from held_message"))
                .containsExactly("no-record");
            assertThat(get(worker.getMappedPort(METRICS_PORT), "/metrics"))
                .contains("lanekeeper_messages_total{fate=\"applied\"} " + ledger.size() + ".0");
          });
      assertStopsCleanly(worker);
    }
  }

  @Test
  void walletGetsItsSettingAndSecret() throws Exception {
    Path events =
        Files.writeString(
            folder.resolve("events.csv"),
            "id,customer,type,amount\ne-1,c-7,deposit,50\ne-2,c-7,payment,20\n");

    try (GenericContainer<?> wallet = worker(WALLET, "wallet")) {
      wallet
          .withEnv("LANEKEEPER_DEDUP_KEY", "key")
          .withEnv("LANEKEEPER_APP_FEE", "0.25")
          .withEnv("LANEKEEPER_APP_SIGNING_KEY_FILE", SECRET)
          .start();
      replay(
          events,
          "--topic=wallet --group-field=customer --id-field=id --type-field=type --no-sequence");

      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(database.query("select balance from wallet")).containsExactly("29.75"));
      assertStopsCleanly(wallet);
    }
  }

  /** Returns a worker that is not started, with a new topic and consumer group. */
  private GenericContainer<?> worker(String image, String name) {
    broker.createTopic(name, 4);
    broker.createGroup(name, true);
    return publish(restricted(image), METRICS_PORT)
        .withCommand("run", "--name-server=none", "--migrate", "--topic=" + name, "--group=" + name)
        .withEnv(
            "LANEKEEPER_DB",
            "jdbc:postgresql://" + ContainerTestBroker.addressOf(postgres) + "/shop")
        .withEnv("LANEKEEPER_DB_USER", "shop")
        .withEnv("LANEKEEPER_DB_PASSWORD_FILE", SECRET)
        .withFileSystemBind(secret.toString(), SECRET, BindMode.READ_ONLY)
        .waitingFor(Wait.forLogMessage(".*metrics at.*", 1).withStartupTimeout(TIMEOUT));
  }

  private void replay(Path file, String options) throws IOException {
    try (GenericContainer<?> tool = restricted(TOOL)) {
      tool.withFileSystemBind(readable(file).toString(), "/tmp/input.csv", BindMode.READ_ONLY)
          .withCommand("replay input.csv " + options)
          .withStartupCheckStrategy(new OneShotStartupCheckStrategy().withTimeout(TIMEOUT))
          .start();
      assertEndedWellWithoutRoot(tool);
    }
  }

  private GenericContainer<?> restricted(String image) {
    GenericContainer<?> container = new GenericContainer<>(image);
    return container
        .withEnv("LANEKEEPER_ENDPOINTS", broker.endpointsInDocker())
        .withEnv("LANEKEEPER_TLS", "false")
        .withTmpFs(Map.of("/tmp", "noexec"))
        .withCreateContainerCmdModifier(command ->
            requireNonNull(command.getHostConfig())
                .withReadonlyRootfs(true)
                .withCapDrop(Capability.ALL));
  }

  /** Publishes a port on loopback only. */
  private static GenericContainer<?> publish(GenericContainer<?> container, int port) {
    return container
        .withExposedPorts(port)
        .withCreateContainerCmdModifier(command ->
            requireNonNull(command.getHostConfig())
                .withPortBindings(PortBinding.parse("127.0.0.1::" + port)));
  }

  private static void assertStopsCleanly(GenericContainer<?> worker) throws Exception {
    docker("stop", "-t", "45", worker.getContainerId());
    assertEndedWellWithoutRoot(worker);
  }

  private static void assertEndedWellWithoutRoot(GenericContainer<?> container) {
    var ended = container.getCurrentContainerInfo();
    assertThat(ended.getState().getExitCodeLong()).as(container::getLogs).isZero();
    assertThat(ended.getConfig().getUser()).isEqualTo("10001:10001");
  }
}
