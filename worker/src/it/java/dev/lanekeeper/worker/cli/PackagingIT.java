package dev.lanekeeper.worker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.program.Program;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.Tool;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The deployment files in ops/ have valid settings and enough time for a graceful shutdown. */
class PackagingIT {
  private static final Path OPS = Path.of("..", "ops");
  private static final int DRAIN_SECONDS = 30;

  @TempDir private Path folder = Path.of("");

  private final YAMLMapper yaml = new YAMLMapper();

  @Test
  void systemdSettingsAreValid() throws IOException {
    Map<String, String> environment = new HashMap<>();
    for (String line : Files.readAllLines(OPS.resolve("systemd/lanekeeper-worker.service"))) {
      if (line.startsWith("Environment=")) {
        String[] pair = line.substring("Environment=".length()).split("=", 2);
        environment.put(pair[0], pair[1].replace("%L", folder.toString()));
      }
    }
    assertValidSettings(environment, OPS.resolve("systemd/worker.properties"));
  }

  @Test
  void composeSettingsAreValid() throws IOException {
    JsonNode compose = yaml.readTree(OPS.resolve("compose.yaml").toFile());
    Map<String, String> environment = new HashMap<>();
    compose
        .path("x-worker")
        .path("environment")
        .forEachEntry((name, value) -> environment.put(name, value.asString()));
    assertValidSettings(environment, Files.createFile(folder.resolve("empty.properties")));
  }

  @Test
  void kubernetesSettingsAreValid() throws IOException {
    Map<String, String> environment = new HashMap<>();
    for (JsonNode variable : container().path("env")) {
      environment.put(variable.path("name").asString(), variable.path("value").asString());
    }
    JsonNode settings = manifest("ConfigMap").path("data").path("worker.properties");
    assertValidSettings(
        environment, Files.writeString(folder.resolve("worker.properties"), settings.asString()));
  }

  @Test
  void settingsForServersLeaveTlsToTheirUser() throws IOException {
    assertThat(
            List.of(
                Files.readString(OPS.resolve("systemd/worker.properties")),
                manifest("ConfigMap").at("/data/worker.properties").asString()))
        .allSatisfy(settings -> assertThat(settings.lines()).noneMatch(it -> it.startsWith("tls")));
  }

  private void assertValidSettings(Map<String, String> environment, Path file) throws IOException {
    Map<String, String> localEnvironment = new HashMap<>(environment);
    Path secret = Files.writeString(folder.resolve("secret"), "secret");
    localEnvironment.replaceAll(
        (name, value) -> name.endsWith("_FILE") ? secret.toString() : value);
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        new Program(localEnvironment, new PrintWriter(out), new PrintWriter(err))
            .run(
                WorkerCommand.commandLine((_, _) -> Optional.empty()),
                "config",
                "check",
                "--config",
                file.toString());
    assertThat(exitCode).as(err.toString()).isZero();
  }

  @Test
  void composeLetsWorkersDrainAndListensOnLoopback() {
    JsonNode compose = yaml.readTree(OPS.resolve("compose.yaml").toFile());
    assertThat(
            Duration.parse("PT" + compose.at("/x-worker/stop_grace_period").asString()).toSeconds())
        .isGreaterThan(DRAIN_SECONDS + 5);
    for (JsonNode service : compose.path("services")) {
      for (JsonNode port : service.path("ports")) {
        assertThat(port.asString()).startsWith("127.0.0.1:");
      }
    }
  }

  @Test
  void composeConsoleUsesThePortThatRunbooksLinkTo() throws IOException {
    JsonNode services = yaml.readTree(OPS.resolve("compose.yaml").toFile()).path("services");
    List<String> addresses =
        services
            .valueStream()
            .flatMap(service -> service.path("ports").valueStream())
            .map(port -> port.asString().replaceFirst(":[0-9]+$", ""))
            .toList();
    String console = services.path("console").path("ports").path(0).asString();
    assertThat(addresses).doesNotHaveDuplicates();
    assertThat(Files.readString(OPS.resolve("README.md")))
        .contains("http://" + console.replaceFirst(":[0-9]+$", "/"));
  }

  /** Without this option, a console on all interfaces answers a browser under any name. */
  @Test
  void consolesThatOperatorsOpenOnLoopbackHaveThatPublicUrl() {
    JsonNode compose = yaml.readTree(OPS.resolve("compose.yaml").toFile());
    JsonNode container = manifest("console", "Deployment").findValue("containers").path(0);

    assertThat(List.of(compose.at("/services/console/command"), container.path("args")))
        .containsOnly(yaml.readTree("[console, '--public-url=http://127.0.0.1:9465']"));
  }

  /** Compose builds in parallel, and fails if two builds write the same tag. */
  @Test
  void composeBuildsTheImageOnceAndNeverPullsIt() {
    JsonNode compose = yaml.readTree(OPS.resolve("compose.yaml").toFile());

    assertThat(compose.findParents("build")).containsExactly(compose.at("/services/migrate"));
    assertThat(compose.at("/x-worker/depends_on").has("migrate")).isTrue();
    assertThat(compose.at("/x-worker/pull_policy").asString()).isEqualTo("never");
  }

  /** The image's temporary server listens only on the Unix socket. */
  @Test
  void composeProbesPostgresOverTcp() {
    JsonNode compose = yaml.readTree(OPS.resolve("compose.yaml").toFile());

    assertThat(compose.at("/services/postgres/healthcheck/test").values())
        .extracting(word -> word.asString())
        .containsSequence("pg_isready", "-h", "127.0.0.1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"worker", "console"})
  void policyAllowsOnlyDnsAtEveryAddress(String file) {
    assertThat(manifest(file, "NetworkPolicy").at("/spec/egress").values())
        .filteredOn(rule -> !rule.has("to"))
        .containsExactly(
            yaml.readTree("ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]"));
  }

  @Test
  void migrationNamesTheCommandThatShowsTheLogOfItsPods() throws IOException {
    List<String> lines = Files.readAllLines(OPS.resolve("kubernetes/migrate.yaml"));

    assertThat(manifest("migrate", "Job").at("/spec/template/metadata/labels").properties())
        .hasSize(2)
        .allSatisfy(label ->
            assertThat(lineStartingWith(lines, "#   kubectl logs "))
                .contains(label.getKey() + "=" + label.getValue().asString()));
  }

  @Test
  void podsHaveTimeToDrainAndToFailTheirProbes() {
    JsonNode pod = manifest("Deployment").path("spec").path("template").path("spec");
    assertThat(pod.path("terminationGracePeriodSeconds").asInt()).isGreaterThan(DRAIN_SECONDS + 5);
    assertThat(manifest("Deployment").at("/spec/minReadySeconds").asInt(0))
        .as("the time in which a bad release can fail three readiness probes")
        .isGreaterThanOrEqualTo(60);
  }

  @Test
  void serviceBudgetAndPolicySelectThePodsOfTheDeployment() {
    JsonNode labels =
        manifest("Deployment").path("spec").path("template").path("metadata").path("labels");
    assertThat(manifest("Service").path("spec").path("selector")).isEqualTo(labels);
    assertThat(manifest("PodDisruptionBudget").path("spec").path("selector").path("matchLabels"))
        .isEqualTo(labels);
    JsonNode policy = manifest("NetworkPolicy").path("spec");
    assertThat(policy.path("podSelector").path("matchLabels")).isEqualTo(labels);
  }

  /** Kubernetes refuses to evict a pod that two disruption budgets select. */
  @Test
  void everySelectorOfTheWorkersNamesTheirConsumerGroup() {
    List<JsonNode> selectors = new ArrayList<>(manifest("Deployment").findValues("matchLabels"));
    selectors.add(manifest("PodDisruptionBudget").findValue("matchLabels"));

    assertThat(selectors)
        .hasSize(3)
        .extracting(selector -> selector.path("app.kubernetes.io/instance").asString(""))
        .containsOnly("ledger-worker");
    assertThat(manifest("ConfigMap").toString()).contains("group = ledger-worker");
  }

  @ParameterizedTest
  @CsvSource({"console, Deployment", "migrate, Job"})
  void consoleAndMigrationUseTheWorkersImageAndSecurityContext(String command, String kind)
      throws IOException {
    JsonNode container = manifest(command, kind).findValue("containers").path(0);
    Map<String, String> environment = new HashMap<>();
    container
        .path("env")
        .forEach(variable ->
            environment.put(variable.path("name").asString(), variable.path("value").asString()));

    assertValidSettings(environment, Files.createFile(folder.resolve("empty.properties")));
    assertThat(container.path("image")).isEqualTo(container().path("image"));
    assertThat(container.path("securityContext")).isEqualTo(container().path("securityContext"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"worker", "producer-tool"})
  void imageStartsWithTheClassesThatItsBuildArchived(String program) throws IOException {
    List<String> lines = instructions(program);
    String archive = "/opt/lanekeeper/" + program + ".aot";
    assertThat(lineStartingWith(lines, "RUN --mount"))
        .contains("-XX:AOTCacheOutput=" + archive + " ");
    assertThat(lineStartingWith(lines, "ENTRYPOINT "))
        .contains("\"-XX:SharedArchiveFile=" + archive + "\"")
        .as("without this, the JVM warns at each start")
        .contains("--sun-misc-unsafe-memory-access=allow");
  }

  @Test
  void systemdUnitsAreValidAndHardened() throws Exception {
    Tool systemd = Tool.onThePath("systemd-analyze", "systemd");
    Path units = OPS.resolve("systemd");
    for (String unit : List.of("lanekeeper-worker.service", "lanekeeper-migrate.service")) {
      systemd.run(units, "verify", "--man=no", "./" + unit);
      systemd.run(units, "security", "--offline=true", "--threshold=20", "./" + unit);
    }
    List<String> lines = Files.readAllLines(units.resolve("lanekeeper-worker.service"));
    String stop = lineStartingWith(lines, "TimeoutStopSec=");
    assertThat(Integer.parseInt(stop.substring("TimeoutStopSec=".length())))
        .isGreaterThan(DRAIN_SECONDS + 5);
  }

  @Test
  void manifestsAreReadByKubectl() throws Exception {
    assertThat(Tool.onThePath("kubectl", "kubernetes-client").run(OPS, "kustomize", "kubernetes"))
        .contains("kind: Deployment", "kind: NetworkPolicy");
  }

  @Test
  void configurationOfPrometheusIsReadByPromtool() throws Exception {
    Tool.onThePath("promtool", "prometheus")
        .run(OPS.resolve("prometheus"), "check", "config", "prometheus.yml");
  }

  @Test
  void demoPrintsItsHelpFromAnyFolder() throws Exception {
    assertThat(Tool.onThePath("bash", "bash").run(OPS.resolve("grafana"), "../demo", "--help"))
        .contains("usage: ops/demo");
  }

  @ParameterizedTest
  @CsvSource({
    "touch worker/src/main/java/A.java, true",
    "rm worker/src/main/java/A.java, true",
    "touch pom.xml, true",
    "touch sql/V1.sql, true",
    "rm worker/target/worker.jar, true",
    "touch worker/README.md, false"
  })
  void demoBuildsItsJarsAfterTheirSourcesHaveChanged(String change, boolean builds)
      throws Exception {
    // The demo ends at its first step after the decision: Maven, or creating its data folder.
    String script =
        """
        mkdir -p sql worker/src/main/java {worker,producer-tool,ops/local-broker}/target
        touch pom.xml worker/src/main/java/A.java
        for module in worker producer-tool ops/local-broker; do touch $module/target/${module##*/}.jar; done
        cp "$0" ops/demo
        find . -exec touch -t 202001010000 {} +
        $1
        mvn() { false; }
        mktemp() { echo starting >&2; false; }
        export -f mvn mktemp
        ! bash ops/demo
        """;

    assertThat(
            Tool.onThePath("bash", "bash")
                .run(folder, "-c", script, OPS.resolve("demo").toAbsolutePath().toString(), change))
        .contains(builds ? "building the three jars" : "starting");
  }

  @Test
  void ciNamesTheProgramsThatItCannotInstall() throws Exception {
    String withoutPrograms = "! PATH=/nowhere \"$BASH\" .ci/install " + folder;

    assertThat(Tool.onThePath("bash", "bash").run(Checkout.ROOT, "-c", withoutPrograms))
        .contains("shellcheck", "sudo", "actionlint", "micromamba", "Node.js 26");
  }

  @Test
  void scriptsAreLinted() throws Exception {
    Tool.onThePath("shellcheck", "shellcheck")
        .run(
            OPS,
            "../.ci/run",
            "../.ci/install",
            "demo",
            "lanekeeper",
            "test",
            "release-check",
            "reproducible",
            "benchmark/run",
            "cluster/run",
            "cluster/resolve",
            "cluster/bin/java");
  }

  private JsonNode container() {
    return manifest("Deployment")
        .path("spec")
        .path("template")
        .path("spec")
        .path("containers")
        .path(0);
  }

  /** {@code ImagesIT} sends a ZSTD body only to the worker. */
  @Test
  void imageOfTheToolLoadsZstdFromOutsideTheTemporaryFolder() throws IOException {
    String program = "producer-tool";
    String library = "/opt/lanekeeper/libzstd-jni.so";

    assertThat(lineStartingWith(instructions(program), "COPY --from=zstd")).endsWith(library);
    assertThat(lineStartingWith(instructions(program), "ENTRYPOINT"))
        .contains("-DZstdNativePath=" + library);
  }

  private JsonNode manifest(String kind) {
    return manifest("worker", kind);
  }

  private JsonNode manifest(String file, String kind) {
    try (Stream<JsonNode> all =
        yaml
            .readerFor(JsonNode.class)
            .<JsonNode>readValues(OPS.resolve("kubernetes/" + file + ".yaml").toFile())
            .readAll()
            .stream()) {
      return all.filter(it -> it.path("kind").asString().equals(kind)).findFirst().orElseThrow();
    }
  }

  private static List<String> instructions(String program) throws IOException {
    return Files.readString(OPS.resolve("container/" + program + ".Dockerfile"))
        .replace("\\\n", "")
        .lines()
        .toList();
  }

  private static String lineStartingWith(List<String> lines, String start) {
    return lines.stream().filter(line -> line.startsWith(start)).findFirst().orElseThrow();
  }

  @Test
  void workflowIsValid() throws Exception {
    Path workflow = Checkout.ROOT.resolve(".github/workflows/build.yml");

    Tool.onThePath("actionlint", "actionlint").run(Checkout.ROOT, workflow.toString());
  }

  @Test
  void weeklyJobFreesThePortOfPrometheusBeforeItsTests() {
    JsonNode workflow =
        yaml.readTree(Checkout.ROOT.resolve(".github/workflows/build.yml").toFile());

    assertThat(String.join("\n", workflow.at("/jobs/long/steps").findValuesAsString("run")))
        .containsSubsequence(".ci/install", "systemctl stop prometheus", "mvn ");
  }

  /** Earlier versions need Node.js 20, which GitHub's runners no longer have. */
  @Test
  void workflowSetsUpMicromambaWithVersionThreeOrLater() {
    assertThat(Checkout.ROOT.resolve(".github/workflows/build.yml"))
        .content()
        .contains("setup-micromamba@")
        .doesNotContainPattern("setup-micromamba@v[12]\\b");
  }

  @Test
  void releaseOfATagHasBothJarsTheirChecksumsAndBillsOfMaterials(@TempDir Path folder)
      throws Exception {
    JsonNode workflow =
        yaml.readTree(Checkout.ROOT.resolve(".github/workflows/build.yml").toFile());
    assertThat(workflow.findValue("tags").toString()).contains("v*");
    List<String> scripts = workflow.at("/jobs/release/steps").findValuesAsString("run");
    assertThat(scripts.get(0)).as("only this profile writes bills of materials").contains("-Plint");
    String standIns =
        """
        set -e
        for name in worker producer-tool; do
          mkdir -p $name/target; echo $name | tee $name/target/$name.{jar,cdx.json} >/dev/null
        done
        gh() { echo "$@"; (cd downloads && sha256sum --check SHA256SUMS); }
        GITHUB_REF_NAME=v1.2.3
        """;

    String output = Tool.onThePath("bash", "bash").run(folder, "-c", standIns + scripts.get(1));

    assertThat(output).contains("release create v1.2.3", "downloads/SHA256SUMS");
    assertThat(
            List.of("worker.jar", "worker.cdx.json", "producer-tool.jar", "producer-tool.cdx.json"))
        .allSatisfy(file -> assertThat(output).contains("downloads/" + file, file + ": OK"));
  }

  @Test
  void commandsOfTheRunbookFitTheUnitAndThePod() throws IOException {
    String config = " status --config " + container().at("/args/2").asString();

    assertThat(OPS.resolve("README.md"))
        .content()
        .contains("/opt/lanekeeper/lanekeeper" + config, "-jar /opt/lanekeeper/worker.jar" + config)
        .containsPattern(
            "kubectl exec deploy/"
                + manifest("Deployment").at("/metadata/name").asString()
                + " -- java -Xmx\\d+m ");
  }
}
