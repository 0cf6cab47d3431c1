package dev.lanekeeper.worker.monitor;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.jul.LevelChangePropagator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** Sets the log format and the levels of this process. Stateless. */
public final class Logs {
  private Logs() {}

  /**
   * Sends the lines of {@code java.util.logging} to this log, unless the user has configured them.
   */
  public static void includeJdkLogging() {
    if (System.getProperty("java.util.logging.config.file") == null) {
      SLF4JBridgeHandler.removeHandlersForRootLogger();
      SLF4JBridgeHandler.install();
    }
  }

  /** Sets levels. That of a named logger overrides the one for all, in any order. */
  public static void setLevels(List<LogLevel> levels) {
    if (levels.isEmpty() || !(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
      return;
    }
    if (SLF4JBridgeHandler.isInstalled()) {
      LevelChangePropagator jdkLevels = new LevelChangePropagator();
      jdkLevels.setContext(context);
      jdkLevels.start();
      context.addListener(jdkLevels);
    }
    levels.stream()
        .filter(each -> each.logger().isEmpty())
        .forEach(all -> LogSetup.setDefaultLevel(context, all.level()));
    levels.stream()
        .filter(each -> !each.logger().isEmpty())
        .forEach(one -> context.getLogger(one.logger()).setLevel(one.level()));
  }

  /**
   * Switches to JSON lines, unless the user has supplied a Logback configuration.
   *
   * @param commonFields fields to add to every line
   */
  public static void asJson(Map<String, String> commonFields) {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context
        && context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender(LogSetup.APPENDER)
            instanceof ConsoleAppender<ILoggingEvent> console) {
      EventJsonEncoder encoder = new EventJsonEncoder(commonFields);
      encoder.setContext(context);
      encoder.start();
      console.setEncoder(encoder);
    }
  }
}
