package dev.lanekeeper.engine.internal.runtime;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.ProcessingFixture;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class DeferredAtStopTest {
  private final Logger logger = (Logger) LoggerFactory.getLogger("dev.lanekeeper.events");
  private final ListAppender<ILoggingEvent> written = new ListAppender<>();

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);

  @BeforeEach
  void listen() {
    written.start();
    logger.addAppender(written);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(written);
  }

  @Test
  void stopLogsTheNumberOfDeferredMessages() {
    DeferredRows.add(fixture, unsequenced("A", "1"), unsequenced("A", "2"));

    assertThat(linesOfARun(() -> {}))
        .singleElement()
        .asString()
        .contains("tests", "2 deferred messages");
  }

  @Test
  void stopDoesNotAskTheDatabaseForThatNumber() {
    DeferredRows.add(fixture, unsequenced("A", "1"), unsequenced("A", "2"));

    assertThat(linesOfARun(() -> fixture.execute("drop table deferred_message")))
        .singleElement()
        .asString()
        .contains("2 deferred messages");
  }

  @Test
  void stopWithoutDeferredMessagesAddsNoLine() {
    assertThat(linesOfARun(() -> {})).isEmpty();
  }

  private List<String> linesOfARun(Runnable beforeTheStop) {
    MessageHandler waiting =
        (_, _) -> {
          throw new EnvironmentException("busy", Duration.ofMinutes(1), null);
        };
    try (Lanekeeper keeper =
        Lanekeeper.builder(fixture.database().dataSource())
            .localDelivery(true)
            .consumer("test", "tests", consumer -> consumer.handler(waiting))
            .build()) {
      keeper.start();
      beforeTheStop.run();
    }
    return written.list.stream()
        .map(ILoggingEvent::getFormattedMessage)
        .filter(line -> line.contains("deferred message"))
        .toList();
  }
}
