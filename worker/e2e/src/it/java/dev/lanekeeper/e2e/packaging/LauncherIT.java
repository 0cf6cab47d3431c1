package dev.lanekeeper.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the JVM is started: by {@code ops/lanekeeper}, the images and the jars' manifests. */
class LauncherIT {
  private static final String FROM_THE_CACHE = "core.Jdbi source: shared objects file";

  @TempDir private Path folder = Path.of("");

  @Test
  void firstCommandLeavesACacheForTheNextOnes() throws Exception {
    Path installed = Files.createDirectory(folder.resolve("with a space"));
    String launcher = installed.resolve("lanekeeper").toString();
    Files.copy(Checkout.ROOT.resolve("ops/lanekeeper"), Path.of(launcher));
    Files.copy(Jars.worker(), installed.resolve("worker.jar"));
    String database = "LANEKEEPER_DB=jdbc:h2:" + folder.resolve("worker");
    String[] migrate = {database, "JAVA_OPTS=-Xlog:class+load", "sh", launcher, "migrate"};

    assertThat(env(migrate)).doesNotContain(FROM_THE_CACHE);
    awaitCache(installed);

    assertThat(env(migrate)).contains(FROM_THE_CACHE);
    assertThat(env(database, "JAVA_TOOL_OPTIONS=-Xshare:off", "sh", launcher, "migrate"))
        .contains("migrations applied: 0");
    assertThat(env(database, "JAVA_OPTS=--add-modules=java.instrument", "sh", launcher, "migrate"))
        .as("an agent adds this module, with which the JVM ignores the cache")
        .isEqualTo(env(database, "sh", launcher, "migrate"));
  }

  @Test
  void commandDoesNotWaitForTheCache() throws Exception {
    installWithJava("25.0.1+8");
    env("mkfifo", "gate");

    assertThat(launch("status")).doesNotContain(".aot");

    Files.writeString(folder.resolve("gate"), "open\n");
    awaitCache(folder);
    assertThat(launch("run")).contains("worker-25.0.1+8.aot");
  }

  /** {@code mv} and package managers keep the time of a jar, which can precede the cache. */
  @Test
  void cacheIsNotUsedIfTheJarWasReplacedDuringTheTraining() throws Exception {
    installWithJava("25");
    Path next = Files.createFile(folder.resolve("next.jar"));
    env("mkfifo", "gate");
    launch("status");

    try (var _ = Files.newOutputStream(folder.resolve("gate"))) {
      Files.move(next, folder.resolve("worker.jar"), StandardCopyOption.REPLACE_EXISTING);
    }
    awaitCache(folder);

    assertThat(launch("run")).doesNotContain(".aot");
  }

  @ParameterizedTest
  @CsvSource({"lanekeeper, 17.0.15+6", "lanekeeper, 1.8.0_452-b09", "demo, 24.0.2+12"})
  void olderJavaGetsOneLineThatNamesTheRequiredOne(String script, String version) throws Exception {
    installWithJava(version);
    Path program = script.equals("demo") ? Checkout.ROOT.resolve("ops/demo") : Path.of(script);

    String output = withStandIn("bash", "-c", "bash \"$0\"; echo $?", program.toString());

    assertThat(output.lines())
        .satisfiesExactly(
            line -> assertThat(line).contains("25 or newer"),
            status -> assertThat(status).isEqualTo("78"));
  }

  /** The command loads RocketMQ's client, with its native libraries, before it fails. */
  @Test
  void launcherPrintsNoWarningOfTheJvm() throws Exception {
    Files.copy(Checkout.ROOT.resolve("ops/lanekeeper"), folder.resolve("lanekeeper"));
    Files.createLink(folder.resolve("worker.jar"), Jars.worker());
    String run = "run --preflight off --db jdbc:h2:mem:test --http-port 0 --endpoints 127.0.0.1:1";

    assertThat(env("sh", "-c", "sh lanekeeper " + run + " || true"))
        .contains("127.0.0.1:1")
        .doesNotContain("WARNING:", "VM warning");
  }

  /** From Java 26 on, the JVM would warn about {@code ProxyChannels}. */
  @Test
  void bothProgramsMayChangeFinalFields() throws IOException {
    for (Path program : List.of(Jars.worker(), Jars.producerTool())) {
      try (JarFile jar = new JarFile(program.toFile())) {
        assertThat(jar.getManifest().getMainAttributes().getValue("Enable-Final-Field-Mutation"))
            .as("%s", program)
            .isEqualTo("ALL-UNNAMED");
      }
    }
  }

  @Test
  void verifyFindsTheProducerToolInAFolderWithASpace() throws Exception {
    Path installed = Files.createDirectory(folder.resolve("with a space"));
    Path worker = Files.createLink(installed.resolve("worker.jar"), Jars.worker());
    Files.createLink(installed.resolve("producer-tool.jar"), Jars.producerTool());
    Path ledger = Files.writeString(folder.resolve("ledger.csv"), "not a ledger\n");

    ProgramResult verify =
        JavaProcess.start(
                folder,
                Map.of(),
                List.of(
                    "-jar",
                    worker.toString(),
                    "verify",
                    "--ledger",
                    ledger.toString(),
                    "--db",
                    "jdbc:h2:" + folder.resolve("worker")))
            .await(Duration.ofMinutes(1));

    assertThat(verify.stderr()).contains("the producer-tool would not send this ledger");
  }

  /**
   * Installs the launcher with a stand-in for java, which prints its arguments. It writes a cache
   * only after it has read the file {@code gate}, if that exists.
   */
  private void installWithJava(String version) throws IOException {
    Files.copy(Checkout.ROOT.resolve("ops/lanekeeper"), folder.resolve("lanekeeper"));
    Files.createFile(folder.resolve("worker.jar"));
    String script =
        """
        #!/bin/sh
        for argument; do
          case $argument in
            -fullversion) echo 'openjdk full version "%s"' >&2 ;;
            -XX:AOTCacheOutput=*) cat gate; touch "${argument#*=}" ;;
            *) echo "$argument" ;;
          esac
        done
        """;
    Path java = Files.createDirectory(folder.resolve("bin")).resolve("java");
    Files.writeString(java, script.formatted(version));
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
  }

  private String launch(String command) throws IOException, InterruptedException {
    return withStandIn("sh", "lanekeeper", command);
  }

  private String withStandIn(String... command) throws IOException, InterruptedException {
    String path = "PATH=" + folder.resolve("bin") + ":" + System.getenv("PATH");
    return env(Stream.concat(Stream.of("-i", path), Stream.of(command)).toArray(String[]::new));
  }

  private String env(String... arguments) throws IOException, InterruptedException {
    return Tool.onThePath("env", "coreutils").run(folder, arguments);
  }

  private static void awaitCache(Path installed) {
    await()
        .atMost(Duration.ofMinutes(5))
        .untilAsserted(() -> assertThat(installed).isDirectoryContaining("glob:**.aot"));
  }
}
