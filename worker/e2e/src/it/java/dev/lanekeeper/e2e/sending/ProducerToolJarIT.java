package dev.lanekeeper.e2e.sending;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.Checkout;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests behaviour that is visible only when the packaged jar runs in its own process. */
@Timeout(60)
class ProducerToolJarIT {
  private static final Path CASES = Checkout.ROOT.resolve("producer-tool/src/test/resources/cases");

  @TempDir private Path folder = Path.of("");

  @Test
  void versionMatchesTheJar() throws Exception {
    assertThat(new JarProcess(folder).run("--version").out())
        .matches("producer-tool \\d+\\.\\d+\\.\\d+.*\n");
  }

  @Test
  @Timeout(30)
  void closedPortExitsSoonWithOnePlainLine() throws Exception {
    JarProcess.Result run =
        new JarProcess(folder)
            .run(
                "replay",
                "--endpoints",
                "127.0.0.1:1",
                CASES.resolve("ids/equal-content.csv").toString());

    assertThat(run.exitCode()).isEqualTo(69);
    assertThat(run.out()).isEmpty();
    assertThat(ownLines(run.err()))
        .singleElement()
        .satisfies(line -> assertThat(line).startsWith("error: no RocketMQ proxy at 127.0.0.1:1"));
  }

  @Test
  void unwritableLogFolderDoesNotStopTheProgram() throws Exception {
    Path file = Files.createFile(folder.resolve("file"));

    JarProcess.Result run =
        new JarProcess(folder)
            .run(
                "replay",
                "--endpoints",
                "127.0.0.1:1",
                "--client-log-dir",
                file.resolve("log").toString(),
                CASES.resolve("ids/equal-content.csv").toString());

    assertThat(run.exitCode()).isEqualTo(69);
    assertThat(ownLines(run.err()))
        .satisfiesExactly(
            told ->
                assertThat(told)
                    .contains("the RocketMQ client writes no log, because ", "file/log"),
            end -> assertThat(end).startsWith("error: no RocketMQ proxy at 127.0.0.1:1"));
  }

  /** The shell names the file, since this JVM may not be able to, either. */
  @Test
  void argumentThatTheLocaleGarblesIsRefusedWithTheLocaleThatReadsIt() throws Exception {
    ProcessBuilder java = new JarProcess(folder).builder(List.of(), "balances", "--accept-suspect");
    String script =
        """
        f="$0/$(printf 'caf\\303\\251 \\344\\270\\255.csv')" && cp "$1" "$f" && shift && exec "$@" "$f"\
        """;
    List<String> command =
        new ArrayList<>(
            List.of(
                "sh",
                "-c",
                script,
                folder.toString(),
                CASES.resolve("ids/look-alike.csv").toString()));
    command.addAll(java.command());
    JarProcess.Result refused = new JarProcess(folder).result(java.command(command).start());
    assertThat(refused.exitCode()).isEqualTo(78);
    assertThat(refused.err()).hasLineCount(1).contains("LC_ALL=C.UTF-8");

    java.environment().put("LC_ALL", "C.UTF-8");
    assertThat(new JarProcess(folder).result(java.start()).exitCode()).isZero();
  }

  @Test
  void textIsUtf8WhateverTheLocale() throws Exception {
    JarProcess.Result run =
        new JarProcess(folder)
            .run("balances", "--accept-suspect", CASES.resolve("ids/look-alike.csv").toString());
    assertThat(run.err()).hasLineCount(1).contains("a spreadsheet has rounded");
    assertThat(run.out()).contains("caf\u00e9-7", "\ud83e\uddfe-1");
  }

  /** Java would look for the file in another directory. */
  @Test
  void relativeFileInADirectoryThatTheLocaleCannotNameIsRefused() throws Exception {
    ProcessBuilder java = new JarProcess(folder).builder(List.of(), "validate", "ledger.csv");
    String script =
        """
        d="$0/$(printf 'caf\\303\\251')" && mkdir "$d" && cd "$d" && cp "$1" ledger.csv && shift && exec "$@"\
        """;
    List<String> command =
        new ArrayList<>(
            List.of(
                "sh",
                "-c",
                script,
                folder.toString(),
                CASES.resolve("ids/look-alike.csv").toString()));
    command.addAll(java.command());
    JarProcess.Result run = new JarProcess(folder).result(java.command(command).start());
    assertThat(run.exitCode()).isEqualTo(64);
    assertThat(run.err())
        .contains("'ledger.csv' is in a directory whose name this locale cannot represent")
        .contains("LC_ALL=C.UTF-8");
  }

  /** The spool file is unlinked, so it disappears even if the process is killed. */
  @Test
  void killedProcessLeavesNoCopyOfStandardInput() throws Exception {
    byte[] records = "add,A,t1,,1,EUR,,,\n".repeat(20_000).getBytes(UTF_8);
    Process process =
        new JarProcess(folder).builder(List.of(), "validate", "--input-format", "csv", "-").start();
    try (OutputStream input = process.getOutputStream()) {
      input.write(records);
      input.flush(); // Exceeds the pipe buffer, so the tool has started spooling.
      process.destroyForcibly();
      assertThat(process.waitFor(50, TimeUnit.SECONDS)).isTrue();
    } catch (IOException closed) {
      assertThat(process.isAlive()).isFalse();
    }
    try (Stream<Path> left = Files.list(folder)) {
      assertThat(left).noneMatch(file -> file.toString().endsWith(".spool"));
    }
  }

  /** Removes the warnings that Java 24 and later print about the client's Netty. */
  private static List<String> ownLines(String err) {
    return err.lines().filter(line -> !line.isBlank() && !line.startsWith("WARNING: ")).toList();
  }
}
