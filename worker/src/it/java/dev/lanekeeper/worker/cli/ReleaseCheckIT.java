package dev.lanekeeper.worker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code ops/release-check} in a small repository, with recorded lines in place of Maven. */
class ReleaseCheckIT {
  private final Path folder;

  ReleaseCheckIT(@TempDir Path folder) throws Exception {
    this.folder = folder;
    Files.copy(
        Checkout.ROOT.resolve("ops/release-check"),
        Files.createDirectory(folder.resolve("ops")).resolve("release-check"));
    Files.writeString(folder.resolve("SlowIT.java"), "@Tag(\"long\")");
    Files.writeString(folder.resolve("LeaseIT.java"), "@Tag(\"proxy\")");
    Files.writeString(folder.resolve("QuickIT.java"), "");
    Files.writeString(folder.resolve("mvn"), "#!/bin/sh\necho \"$*\" >>calls; cat lines");
    Files.writeString(folder.resolve("micromamba"), "#!/bin/sh\necho \"$*\" >>installs");
    bash(
        "chmod +x mvn micromamba; git init -q; git add .; git -c user.name=test -c user.email=test@example.com commit -qm test");
  }

  @Test
  void continuesWithTheClassesThatHaveNotPassed() throws Exception {
    assertThat(check("", result("SlowIT", 0, 0), result("LeaseIT", 1, 0)))
        .containsPattern("SlowIT +local +passed +" + bash("git rev-parse --short HEAD").strip())
        .contains("4 passed, 1 failed, 0 skipped, 1 pending", "exit 1");

    assertThat(check("", result("MainJobIT", 0, 0), result("LeaseIT", 0, 0)))
        .contains("6 passed", "exit 0");
    assertThat(folder.resolve("calls"))
        .content()
        .contains("MainJobIT", "LeaseIT")
        .doesNotContain("SlowIT", "QuickIT", "databases");
  }

  @Test
  void classWithASkippedTestIsNoPass() throws Exception {
    assertThat(
            check("", result("SlowIT", 0, 0), result("LeaseIT", 0, 0), result("MainJobIT", 0, 1)))
        .contains("5 passed, 0 failed, 1 skipped", "exit 1");
  }

  @Test
  void repeatedClassLosesItsEarlierPass() throws Exception {
    check("", result("SlowIT", 0, 0));

    assertThat(check("SlowIT")).containsPattern("SlowIT +local +pending");
  }

  @Test
  void passFromAnEarlierCommitIsMarked() throws Exception {
    assertThat(check("", result("SlowIT", 0, 0))).doesNotContain("earlier");
    bash("git -c user.name=test -c user.email=test@example.com commit -q --allow-empty -m fix");

    assertThat(check("", result("MainJobIT", 0, 0)))
        .containsPattern("SlowIT +local +passed .* earlier commit")
        .doesNotContainPattern("MainJobIT .* earlier")
        .containsPattern("from an earlier commit than \\w+: 4");
  }

  @Test
  void classesDoNotOverlap() throws Exception {
    check("");

    assertThat(Files.readAllLines(folder.resolve("calls")))
        .filteredOn(call -> call.contains("-Dit.test"))
        .isNotEmpty()
        .allSatisfy(call ->
            assertThat(call)
                .contains("-T1", "-DforkCount=1", "-Dit.forks=1", "-DreuseForks=false"));
  }

  @Test
  void databasesAreTestedOnTheOldestServersAndTheNewestPostgres() throws Exception {
    check("databases");

    assertThat(Files.readAllLines(folder.resolve("calls")))
        .satisfiesExactly(
            call -> assertThat(call).contains("=postgresql", "postgres.binaries.version=13."),
            call -> assertThat(call).contains("=postgresql", "postgres.binaries.version=18."),
            call -> assertThat(call).contains("-Dtest.database=mysql"))
        .allSatisfy(call -> assertThat(call).contains("-Dit.tags=databases"));
    assertThat(folder.resolve("installs")).content().contains("mysql-server=8.0.19");
  }

  @Test
  void failedBuildOnAnOldServerIsNoPass() throws Exception {
    Files.writeString(folder.resolve("mvn"), "#!/bin/sh\nexit 1");

    assertThat(check("databases")).contains("0 passed, 3 failed", "exit 1");
  }

  private static String result(String name, int failures, int skipped) {
    return "[INFO] Tests run: 2, Failures: %d, Errors: 0, Skipped: %d, Time elapsed: 1.5 s -- in dev.lanekeeper.%s"
        .formatted(failures, skipped, name);
  }

  private String check(String arguments, String... results) throws Exception {
    Files.write(folder.resolve("lines"), List.of(results));
    return bash(
        "rm -f calls; PATH=$PWD:$PATH bash ops/release-check " + arguments + "; echo exit $?");
  }

  private String bash(String script) throws Exception {
    return Tool.onThePath("bash", "bash").run(folder, "-c", script);
  }
}
