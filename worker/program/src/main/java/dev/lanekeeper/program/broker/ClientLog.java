package dev.lanekeeper.program.broker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Locale;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Configures the RocketMQ client's own logging, which by default writes up to 704 MB to {@code
 * $HOME/logs}. The configuration uses system properties, so it applies once per process.
 */
final class ClientLog {
  private static final String CONFIGURATION = "rocketmq.logback.configurationFile";
  private static final String CLASSIC_CONFIGURATION = "rmq.logback.configurationFile";
  private static final String ROOT = "rocketmq.log.root";
  private static final String LEVEL = "rocketmq.log.level";
  private static final String FRAMES = "rocketmq.log.frames";
  private static final String RESOURCES = "dev/lanekeeper/program/broker/";

  private static final org.slf4j.Logger log = LoggerFactory.getLogger(ClientLog.class);

  /**
   * The JDK logger of the client's gRPC. This reference keeps it, and its level, from being garbage
   * collected.
   */
  private static final Logger GRPC = Logger.getLogger("org.apache.rocketmq.shaded.io.grpc");

  private ClientLog() {}

  /**
   * Sends the client's log to a folder, or disables it if the folder is not writable. Existing
   * system properties take precedence.
   *
   * @param folder the log folder; null for a per-user folder in the temporary directory
   */
  static void configure(@Nullable Path folder, ClientLogLevel level) {
    // Disabling gRPC's log hides no failures, because gRPC also reports them as exceptions.
    GRPC.setLevel(Level.OFF);
    if (System.getProperty(CONFIGURATION) != null) {
      return;
    }
    Path root =
        Path.of(System.getProperty(ROOT, (folder == null ? userFolder() : folder).toString()));
    boolean file = level != ClientLogLevel.OFF && isWritable(root);
    if (!file && level != ClientLogLevel.OFF) {
      log.warn(
          "the RocketMQ client writes no log, because {} is not writable; name another folder"
              + " with --client-log-dir, or turn the log off with --client-log-level off",
          root);
    }
    System.setProperty(ROOT, root.toAbsolutePath().toString());
    System.setProperty(LEVEL, System.getProperty(LEVEL, level.name().toLowerCase(Locale.ROOT)));
    if (level == ClientLogLevel.DEBUG) {
      System.setProperty(FRAMES, System.getProperty(FRAMES, "full"));
    }
    System.setProperty(
        CONFIGURATION, RESOURCES + (file ? "client-log-file.xml" : "client-log-off.xml"));
    System.setProperty(
        CLASSIC_CONFIGURATION,
        System.getProperty(
            CLASSIC_CONFIGURATION,
            RESOURCES + (file ? "classic-client-log-file.xml" : "classic-client-log-off.xml")));
  }

  /** Returns a folder named after the user, because all users share the temporary directory. */
  private static Path userFolder() {
    String user = System.getProperty("user.name", "user").replaceAll("[^A-Za-z0-9._-]", "_");
    return Path.of(System.getProperty("java.io.tmpdir"), "lanekeeper-" + user, "client-log");
  }

  private static boolean isWritable(Path folder) {
    try {
      Files.createDirectories(folder);
      Path parent = folder.getParent();
      return Files.isWritable(folder)
          // Another user's symbolic link must not redirect the log.
          && (parent == null || Files.isDirectory(parent, LinkOption.NOFOLLOW_LINKS));
    } catch (IOException | SecurityException unwritable) {
      return false;
    }
  }
}
