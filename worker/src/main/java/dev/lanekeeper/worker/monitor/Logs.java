package dev.lanekeeper.worker.monitor;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Switches the log format of this process. Stateless. */
public final class Logs {
  private Logs() {}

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
