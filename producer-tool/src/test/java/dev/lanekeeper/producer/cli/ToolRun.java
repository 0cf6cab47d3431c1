package dev.lanekeeper.producer.cli;

import dev.lanekeeper.program.Program;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One run of the tool in this JVM, with what it printed. */
public record ToolRun(int exitCode, String out, String err) {
  /** Runs it without environment variables. An argument that is a list counts as its elements. */
  public static ToolRun run(Object... arguments) {
    return runWith(Map.of(), arguments);
  }

  static ToolRun runWith(Map<String, String> environment, Object... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    String[] line =
        Arrays.stream(arguments)
            .flatMap(one -> one instanceof List<?> several ? several.stream() : Stream.of(one))
            .map(Object::toString)
            .toArray(String[]::new);
    int code =
        new Program(environment, new PrintWriter(out), new PrintWriter(err))
            .run(ProducerTool.commandLine(), line);
    return new ToolRun(code, out.toString(), err.toString());
  }
}
