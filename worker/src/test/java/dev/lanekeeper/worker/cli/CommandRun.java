package dev.lanekeeper.worker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.program.Program;
import dev.lanekeeper.testing.ProcessingFixture;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The exit code and output of an operator command that ran on a fixture's database. */
public record CommandRun(int exitCode, String out, String err) {

  /** Returns the commands suggested in the output. */
  public List<String> shownCommands() {
    return out.lines().filter(line -> line.startsWith("  java ")).map(String::strip).toList();
  }

  /** Splits a {@code java -jar worker.jar} command line with bash, and runs it in this JVM. */
  public static CommandRun pasted(MessageHandler handler, String line) throws IOException {
    Process shell = new ProcessBuilder("bash", "-c", "printf '%s\\0' " + line).start();
    String words = new String(shell.getInputStream().readAllBytes(), UTF_8);
    List<String> arguments = List.of(words.split("\0", -1));
    assertThat(arguments.subList(0, 3)).containsExactly("java", "-jar", "worker.jar");
    return run(handler, arguments.subList(3, arguments.size() - 1));
  }

  /** Runs a command with the fixture's database, consumer group and topic. */
  public static CommandRun of(
      ProcessingFixture fixture, MessageHandler handler, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--db", fixture.url(), "--group", ProcessingFixture.CONSUMER_GROUP));
    all.addAll(List.of("--topic", "test"));
    return run(handler, all);
  }

  /** Runs a command without adding a consumer group or a topic. */
  public static CommandRun onDatabase(ProcessingFixture fixture, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--db", fixture.url()));
    return run((_, _) -> Optional.empty(), all);
  }

  static CommandRun run(MessageHandler handler, List<String> all) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        new Program(Map.of(), new PrintWriter(out), new PrintWriter(err))
            .run(WorkerCommand.commandLine(handler), all.toArray(String[]::new));
    return new CommandRun(exitCode, out.toString(), err.toString());
  }
}
