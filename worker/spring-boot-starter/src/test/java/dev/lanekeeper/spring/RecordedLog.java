package dev.lanekeeper.spring;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/**
 * Records Lanekeeper's log lines until it is closed, or until Spring Boot initializes logging for
 * an application. Thread-safe.
 */
public final class RecordedLog extends AppenderBase<ILoggingEvent> implements AutoCloseable {
  private final Logger logger = (Logger) LoggerFactory.getLogger("dev.lanekeeper");
  private final List<String> lines = new CopyOnWriteArrayList<>();

  public RecordedLog() {
    attach();
  }

  /** Records again after an application has initialized logging. */
  public void attach() {
    start();
    logger.setLevel(Level.INFO);
    logger.addAppender(this);
  }

  /** Returns the lines that contain a text, each with its level as the first word. */
  public List<String> linesWith(String text) {
    return lines.stream().filter(line -> line.contains(text)).toList();
  }

  @Override
  protected void append(ILoggingEvent event) {
    lines.add(event.getLevel() + " " + event.getFormattedMessage());
  }

  @Override
  public void close() {
    logger.detachAppender(this);
    logger.setLevel(null);
  }
}
