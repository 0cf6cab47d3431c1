package dev.lanekeeper.e2e.sending;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.StartedProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The packaged tool in a process of its own, as people run it.
 *
 * @param folder where it has its output, its home and its temporary files
 */
record JarProcess(Path folder) {
  /** The exit code and output of a process. */
  record Result(int exitCode, String out, String err) {}

  Result run(String... arguments) throws IOException, InterruptedException {
    return run(List.of(), arguments);
  }

  Result run(List<String> jvmOptions, String... arguments)
      throws IOException, InterruptedException {
    return result(builder(jvmOptions, arguments).start());
  }

  /** Waits for the end, which the test's timeout bounds. */
  Result result(Process process) throws IOException, InterruptedException {
    try {
      process.getOutputStream().close();
      int exitCode = process.waitFor();
      return new Result(
          exitCode,
          Files.readString(folder.resolve("out"), UTF_8),
          Files.readString(folder.resolve("err"), UTF_8));
    } finally {
      process.destroyForcibly();
    }
  }

  ProcessBuilder builder(List<String> jvmOptions, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(jvmOptions);
    StartedProcesses.add("producer-tool.jar");
    command.addAll(List.of("-Djava.io.tmpdir=" + folder, "-Duser.home=" + folder, "-jar"));
    command.add(Jars.producerTool().toString());
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectOutput(folder.resolve("out").toFile())
            .redirectError(folder.resolve("err").toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("LANEKEEPER_"));
    builder.environment().put("LC_ALL", "C");
    return builder;
  }
}
