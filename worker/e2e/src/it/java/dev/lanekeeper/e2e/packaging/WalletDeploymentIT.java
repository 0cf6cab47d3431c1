package dev.lanekeeper.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.program.Program;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.ManualPage;
import dev.lanekeeper.testing.Terminal;
import dev.lanekeeper.testing.Tool;
import dev.lanekeeper.worker.cli.WorkerCommand;
import dev.lanekeeper.worker.handler.ledger.LedgerHandler;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs what the sample's deployment files would run. A folder takes the place of the machine's
 * root.
 */
class WalletDeploymentIT {
  private static final Path SAMPLE = Checkout.ROOT.resolve("ops/wallet");
  private static final Pattern ABSOLUTE_PATH = Pattern.compile("(?<=^|[ =])/(?=opt/|etc/|run/)");

  @TempDir static Path root = Path.of("");

  @BeforeAll
  static void buildAsTheDockerfileDoes() throws Exception {
    Files.createSymbolicLink(root.resolve("worker.jar"), Jars.worker());
    shell("cp " + SAMPLE + "/*.java .");
    shell(find("RUN (.+)", read("Dockerfile")));
    shell(
        "install -D wallet.jar "
            + find("COPY --from=build .*/wallet.jar (.+)", read("Dockerfile")));
  }

  @Test
  void podOfTheImageGetsItsHandlerSettingAndSecret() throws Exception {
    String manifests = Tool.onThePath("kubectl", "kubernetes-client").run(SAMPLE, "kustomize", ".");
    assertThat(manifests)
        .contains("image: registry.example/wallet:1", "app.fee = 0.25", "secretName: wallet")
        .containsPattern("configMap:\\s+name: wallet-\\w+")
        .doesNotContain("ledger", "console");
    shell(
        "mkdir -p /run/secrets/lanekeeper; cd /run/secrets/lanekeeper; echo a > signing-key; echo b > db-password");
    Map<String, String> environment = variables("ENV (\\w+)=(.+)", read("Dockerfile"));
    environment.putAll(variables("name: (LANEKEEPER_\\w+)\\s+value: \"?([^\"\\s]+)", manifests));
    assertCreatesTheHandler(environment);
  }

  @Test
  void systemdUnitGetsItsHandlerSettingAndSecret() throws Exception {
    String installation = new ManualPage("ops/wallet/README.md").examples("sh").get(0);
    shell(
        "mkdir -p ops/wallet; cp -r %1$s/../systemd %1$s/../lanekeeper ops; cp %1$s/* *.jar ops/wallet"
            .formatted(SAMPLE));
    shell("cd ops/wallet; echo a > signing-key; echo b > db-password\n" + installation);
    assertThat(
            Tool.onThePath("systemd-analyze", "systemd")
                .run(
                    root.resolve("etc/systemd/system"),
                    "verify",
                    "--man=no",
                    "./lanekeeper-worker.service"))
        .doesNotContain("wallet.conf");
    assertThat(root.resolve("opt/lanekeeper/lanekeeper")).isExecutable();
    String unit = read("wallet.conf");
    assertCreatesTheHandler(
        variables(
            "Environment=(\\w+)=(.+)",
            unit.replace("%d/signing-key", find("LoadCredential=signing-key:(.+)", unit))));
  }

  private static void assertCreatesTheHandler(Map<String, String> environment) {
    assertThat(check(environment)).isEqualTo("the settings are valid\n");
    environment.remove("LANEKEEPER_APP_SIGNING_KEY_FILE");
    assertThat(check(environment))
        .contains("wallet.jar", "created: the setting app.signing-key is missing");
  }

  private static String check(Map<String, String> environment) {
    StringWriter output = new StringWriter();
    new Program(environment, new PrintWriter(output), new PrintWriter(output))
        .run(
            WorkerCommand.commandLine(new LedgerHandler()),
            "config",
            "check",
            "--config=" + SAMPLE.resolve("worker.properties"));
    return output.toString();
  }

  private static Map<String, String> variables(String regex, String text) {
    Map<String, String> variables = new HashMap<>();
    Pattern.compile(regex)
        .matcher(text)
        .results()
        .forEach(match -> variables.put(match.group(1), belowRoot(match.group(2))));
    return variables;
  }

  private static void shell(String lines) throws Exception {
    Terminal.Shell shell = Terminal.paste(root, Map.of(), "set -e\n" + belowRoot(lines));
    assertThat(shell.exitCode()).as(shell.output()).isZero();
  }

  private static String belowRoot(String text) {
    return ABSOLUTE_PATH.matcher(text).replaceAll(Matcher.quoteReplacement(root + "/"));
  }

  private static String find(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().findFirst().orElseThrow().group(1);
  }

  private static String read(String file) throws IOException {
    return Files.readString(SAMPLE.resolve(file));
  }
}
