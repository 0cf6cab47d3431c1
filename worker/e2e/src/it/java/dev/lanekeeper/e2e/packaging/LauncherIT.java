package dev.lanekeeper.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Tests how the JVM is started: by {@code ops/lanekeeper}, the images and the jars' manifests. */
class LauncherIT {
  @TempDir private Path folder = Path.of("");

  @Test
  void secondCommandLoadsItsClassesFromAnArchive() throws Exception {
    Path installed = Files.createDirectory(folder.resolve("with a space"));
    Files.copy(Checkout.ROOT.resolve("ops/lanekeeper"), installed.resolve("lanekeeper"));
    Files.createLink(installed.resolve("worker.jar"), Jars.worker());

    String[] migrate = {
      "JAVA_OPTS=-Xlog:class+load",
      "sh",
      installed.resolve("lanekeeper").toString(),
      "migrate",
      "--db",
      "jdbc:h2:" + folder.resolve("worker")
    };
    assertThat(fromArchive(migrate)).isZero();
    assertThat(archives(installed)).hasSize(1);
    assertThat(fromArchive(migrate)).isGreaterThan(500);
    assertThat(archives(installed)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "JAVA_OPTS=-Xmx1g -javaagent:agent.jar",
        "JAVA_TOOL_OPTIONS=-javaagent:agent.jar",
        "JDK_JAVA_OPTIONS=-agentpath:agent.so",
        "_JAVA_OPTIONS=-agentlib:agent"
      })
  void archiveIsNeitherReadNorWrittenWithAnAgent(String variable) throws Exception {
    Files.copy(Checkout.ROOT.resolve("ops/lanekeeper"), folder.resolve("lanekeeper"));
    Files.createFile(folder.resolve("worker.jar"));

    for (String command : List.of("run", "status")) {
      List<String> launcher = List.of("sh", "lanekeeper", command);
      assertThat(javaArguments("JAVA_OPTS=-Xmx1g", launcher)).contains(".jsa");
      assertThat(javaArguments(variable, launcher))
          .doesNotContain(".jsa")
          .endsWith("worker.jar\n" + command + "\n");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "worker, JAVA_TOOL_OPTIONS=-javaagent:agent.jar",
    "worker, JDK_JAVA_OPTIONS=-Xmx1g -agentpath:agent.so",
    "producer-tool, JAVA_TOOL_OPTIONS=-javaagent:agent.jar"
  })
  void imageLeavesOutOnlyItsArchiveForAnAgent(String program, String variable) throws Exception {
    String entrypoint =
        Files.readString(Checkout.ROOT.resolve("ops/container/" + program + ".Dockerfile"))
            .replace("\\\n", "")
            .replaceFirst("(?s).*\nENTRYPOINT ([^\n]+).*", "$1");
    List<String> command =
        new ArrayList<>(List.of(JsonMapper.shared().readValue(entrypoint, String[].class)));
    command.add("two words");
    String archive = "-XX:SharedArchiveFile=/opt/lanekeeper/" + program + ".jsa\n";

    String usual = javaArguments("JAVA_TOOL_OPTIONS=-Xmx1g", command);

    assertThat(usual).contains(archive).endsWith(program + ".jar\ntwo words\n");
    assertThat(javaArguments(variable, command)).isEqualTo(usual.replace(archive, ""));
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

  /** Runs a command with one variable, and returns the arguments that it gives to java. */
  private String javaArguments(String variable, List<String> command)
      throws IOException, InterruptedException {
    Path programs = Files.createDirectories(folder.resolve("jdk/bin"));
    Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"17\"\n");
    Path java = Files.writeString(programs.resolve("java"), "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    List<String> all =
        new ArrayList<>(List.of("-i", "PATH=" + programs + ":" + System.getenv("PATH"), variable));
    all.addAll(command);
    return Tool.onThePath("env", "coreutils").run(folder, all.toArray(String[]::new));
  }

  private long fromArchive(String... command) throws IOException, InterruptedException {
    return Tool.onThePath("env", "coreutils")
        .run(folder, command)
        .lines()
        .filter(line -> line.contains("source: shared objects file (top)"))
        .count();
  }

  private static List<Path> archives(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".jsa")).toList();
    }
  }
}
