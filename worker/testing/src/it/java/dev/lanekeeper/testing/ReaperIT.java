package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReaperIT {
  private static final String PID_FILE = "pid file ";

  /** Starts the servers of a test, prints their pid files, and hangs. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    String postgres = PostgresProcess.launch().create("shop", "template0");
    System.out.println(PID_FILE + query(postgres, "show data_directory") + "/postmaster.pid");
    System.out.println(PID_FILE + query(MariaDbProcess.launch().url(""), "select @@pid_file"));
    Path folder = Reaper.newFolder("program");
    Process program = Tool.at(Path.of("sleep")).start(folder, "600");
    System.out.println(PID_FILE + Files.writeString(folder.resolve("id"), program.pid() + "\n"));
    program.waitFor();
  }

  @Test
  void killedJvmLeavesNeitherServersNorFiles() throws IOException {
    Process test =
        Reaper.add(
            new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    System.getProperty("java.class.path"),
                    getClass().getName())
                .redirectErrorStream(true)
                .start());
    List<Path> pidFiles =
        test.inputReader(UTF_8)
            .lines()
            .filter(line -> line.startsWith(PID_FILE))
            .limit(3)
            .map(line -> Path.of(line.substring(PID_FILE.length())))
            .toList();
    assertThat(pidFiles).hasSize(3);
    List<ProcessHandle> servers = new ArrayList<>();
    for (Path file : pidFiles) {
      servers.add(ProcessHandle.of(Long.parseLong(Files.readAllLines(file).get(0))).orElseThrow());
    }

    test.destroyForcibly();

    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> pidFiles.stream().map(Path::getParent).noneMatch(Files::exists));
    // An ended process counts as alive until its parent has noticed, but it has no command.
    assertThat(servers).allMatch(server -> server.info().command().isEmpty());
  }

  @Test
  void temporaryFoldersOfTestsAreRegistered(@TempDir Path folder) {
    assertThat(folder.getFileName().toString()).startsWith(Reaper.TempDirs.PREFIX);
  }

  private static String query(String url, String sql) {
    return Jdbi.create(url).withHandle(handle -> handle.select(sql).mapTo(String.class).one());
  }
}
