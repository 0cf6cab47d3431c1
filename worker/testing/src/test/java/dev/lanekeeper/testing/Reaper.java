package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.Writer;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Ends the servers and deletes the folders of this JVM after it has ended. A killed JVM runs no
 * shutdown hook, so a {@link ReaperProcess} does that. Thread-safe.
 */
public final class Reaper {
  private static final Path SETSID = Path.of("/usr/bin/setsid");

  private static @Nullable Writer reaper;

  private Reaper() {}

  /** Creates the folders of {@code @TempDir}; {@code junit-platform.properties} names it. */
  public static final class TempDirs implements TempDirFactory {
    static final String PREFIX = "test-";

    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext test)
        throws IOException {
      return newFolder(PREFIX);
    }
  }

  /** Registers a process, which is killed with its descendants, and returns it. */
  public static Process add(Process process) throws IOException {
    send(ReaperProcess.PROCESS + process.pid());
    return process;
  }

  /** Registers a folder, and returns it. A server with a {@code *.pid} file in it is stopped. */
  public static Path add(Path folder) throws IOException {
    send(ReaperProcess.FOLDER + folder.toAbsolutePath());
    return folder;
  }

  /** Creates and registers a temporary folder. */
  public static Path newFolder(String prefix) throws IOException {
    return add(Files.createTempDirectory(prefix));
  }

  private static synchronized void send(String line) throws IOException {
    if (reaper == null) {
      reaper = start().outputWriter(UTF_8);
    }
    reaper.write(line + "\n");
    reaper.flush();
  }

  private static Process start() throws IOException {
    List<String> command = new ArrayList<>();
    if (Files.isExecutable(SETSID)) {
      command.add(SETSID.toString()); // It then survives a kill of the whole process group.
    }
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx32m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of("-cp", classPath(), ReaperProcess.class.getName()));
    return new ProcessBuilder(command)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  private static String classPath() {
    try {
      return Path.of(Reaper.class.getProtectionDomain().getCodeSource().getLocation().toURI())
          .toString();
    } catch (URISyntaxException failure) {
      throw new IllegalStateException(failure);
    }
  }
}
