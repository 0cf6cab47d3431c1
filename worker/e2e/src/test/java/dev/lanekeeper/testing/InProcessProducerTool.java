package dev.lanekeeper.testing;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.lanekeeper.program.Program;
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

/** Runs the producer tool in this JVM, because starting another one takes seconds. Thread-safe. */
final class InProcessProducerTool {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private InProcessProducerTool() {}

  /** Runs a command of the packaged producer tool in a class loader that sees only its jar. */
  static ProgramResult run(List<String> arguments) {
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
    return new ProgramResult(exitCode, out.toString(), err.toString());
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
