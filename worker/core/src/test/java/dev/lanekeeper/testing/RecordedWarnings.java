package dev.lanekeeper.testing;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Records the warnings that a class logs in the thread that has created this instance. Create it in
 * the test method, which has its own thread. Not thread-safe.
 */
public final class RecordedWarnings implements AutoCloseable {
  private final List<String> lines = new ArrayList<>();
  private final Thread owner = Thread.currentThread();
  private final Logger logger;
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent line) {
          if (line.getLevel().equals(Level.WARN) && Thread.currentThread().equals(owner)) {
            lines.add(line.getFormattedMessage());
          }
        }
      };

  public RecordedWarnings(Class<?> source) {
    logger = (Logger) LoggerFactory.getLogger(source);
    appender.start();
    logger.addAppender(appender);
  }

  public List<String> lines() {
    return List.copyOf(lines);
  }

  @Override
  public void close() {
    logger.detachAppender(appender);
  }
}
