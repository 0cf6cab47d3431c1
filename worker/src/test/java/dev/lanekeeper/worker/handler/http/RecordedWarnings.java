package dev.lanekeeper.worker.handler.http;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** Records the warnings and errors of some loggers until it is closed. Thread-safe. */
final class RecordedWarnings extends AppenderBase<ILoggingEvent> implements AutoCloseable {
  private final List<Logger> loggers;
  private final List<String> lines = new CopyOnWriteArrayList<>();

  RecordedWarnings(String... names) {
    this.loggers =
        List.of(names).stream().map(name -> (Logger) LoggerFactory.getLogger(name)).toList();
    start();
    loggers.forEach(logger -> logger.addAppender(this));
  }

  List<String> lines() {
    return lines;
  }

  @Override
  protected void append(ILoggingEvent event) {
    if (event.getLevel().isGreaterOrEqual(Level.WARN)) {
      lines.add(event.getLevel() + " " + event.getFormattedMessage());
    }
  }

  @Override
  public void close() {
    loggers.forEach(logger -> logger.detachAppender(this));
  }
}
