package dev.lanekeeper.testing;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.lanekeeper.program.Program;
import dev.lanekeeper.worker.cli.WorkerCommand;
import dev.lanekeeper.worker.handler.ledger.LedgerHandler;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/**
 * Runs commands in this JVM, because starting another one takes seconds. Suitable for commands that
 * terminate by themselves and need neither signals nor JVM options. Their logs go to standard
 * error, not into the result. Thread-safe.
 */
public final class InProcessCommands {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  static {
    // The limit applies to every HTTP server in the JVM, and some test servers are slow on purpose.
    System.setProperty("sun.net.httpserver.maxRspTime", "-1");
  }

  private InProcessCommands() {}

  /** Runs a command of the worker. */
  public static JavaProcess.Result worker(List<String> arguments) {
    return worker(WorkerCommand.commandLine(new LedgerHandler()), arguments);
  }

  /** Runs a command of the worker on the given command line. */
  static JavaProcess.Result worker(CommandLine line, List<String> arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Program program = new Program(Map.of(), new PrintWriter(out), new PrintWriter(err));
    int exitCode =
        assertTimeoutPreemptively(
            TIMEOUT, () -> program.run(line, arguments.toArray(String[]::new)), err::toString);
    return new JavaProcess.Result(exitCode, out.toString(), err.toString());
  }

  /** Runs a command of the packaged producer tool in a class loader that sees only its jar. */
  static JavaProcess.Result producerTool(List<String> arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        assertTimeoutPreemptively(
            TIMEOUT,
            () -> {
              Thread.currentThread().setContextClassLoader(PackagedTool.CLASSES);
              Object program =
                  PackagedTool.PROGRAM.newInstance(
                      Map.of(), new PrintWriter(out), new PrintWriter(err));
              String[] words = arguments.toArray(String[]::new);
              Object line = PackagedTool.LINE.invoke(null, (Object) words);
              return (Integer) PackagedTool.RUN.invoke(program, line, words);
            },
            err::toString);
    return new JavaProcess.Result(exitCode, out.toString(), err.toString());
  }

  /** Loads the tool lazily and only once, because class loading dominates its startup time. */
  private static final class PackagedTool {
    private static final ClassLoader CLASSES = classes();
    private static final Constructor<?> PROGRAM;
    private static final Method RUN;
    private static final Method LINE;

    static {
      try {
        Class<?> program = CLASSES.loadClass(Program.class.getName());
        PROGRAM = program.getConstructor(Map.class, PrintWriter.class, PrintWriter.class);
        RUN = program.getMethod("run", Object.class, String[].class);
        LINE =
            CLASSES
                .loadClass("dev.lanekeeper.producer.cli.ProducerTool")
                .getMethod("commandLine", String[].class);
      } catch (ReflectiveOperationException failure) {
        throw new ExceptionInInitializerError(failure);
      }
    }

    private static ClassLoader classes() {
      try {
        URL jar = Jars.producerTool().toUri().toURL();
        return new URLClassLoader(new URL[] {jar}, ClassLoader.getPlatformClassLoader());
      } catch (MalformedURLException failure) {
        throw new IllegalStateException(failure);
      }
    }
  }
}
