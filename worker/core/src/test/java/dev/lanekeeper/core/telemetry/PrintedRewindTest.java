package dev.lanekeeper.core.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.store.consumer.CommitLoss;
import dev.lanekeeper.core.store.consumer.LossCause;
import dev.lanekeeper.testing.TestEvents;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** The rewinds that a worker prints also repair a consumer group with several topics. */
class PrintedRewindTest {

  @Test
  void rewindAfterABrokersLossCoversAllTopics() {
    Logger logger = (Logger) LoggerFactory.getLogger("dev.lanekeeper.events");
    ListAppender<ILoggingEvent> written = new ListAppender<>();
    written.start();
    logger.addAppender(written);
    try {
      TestEvents.consumer(new SimpleMeterRegistry())
          .queueTruncated(
              new QueueOffset("a/0", 7), Duration.ofMinutes(1), Endpoints.parse("localhost:9876"));
    } finally {
      logger.detachAppender(written);
    }

    assertThat(written.list)
        .map(ILoggingEvent::getFormattedMessage)
        .singleElement()
        .asString()
        .contains("worker.jar rewind", "--group tests")
        .doesNotContain("--topic");
  }

  @ParameterizedTest
  @EnumSource
  void remedyOfLostCommitsNamesThePauseThatOtherTopicsNeed(LossCause cause) {
    CommitLoss loss = new CommitLoss("orders", cause, "evidence", Instant.EPOCH, Instant.EPOCH);

    assertThat(loss.remedy())
        .containsSubsequence("worker.jar pause --reason", "worker.jar rewind", "--reason");
  }
}
