package dev.lanekeeper.engine.internal.runtime;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.KeyRules;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import org.junit.jupiter.params.ParameterizedTest;
import org.slf4j.LoggerFactory;

class SecondTopicWarningTest {

  @ParameterizedTest
  @EachDatabase
  void anotherTopicOfTheConsumerGroupIsNamedAtTheStart(DatabaseProduct product) {
    Logger logger = (Logger) LoggerFactory.getLogger("dev.lanekeeper.events");
    ListAppender<ILoggingEvent> written = new ListAppender<>();
    written.start();
    try (ProcessingFixture fixture =
        new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE)) {
      fixture.process(sequenced("A", 1));
      logger.addAppender(written);

      EngineConsumer.warnOfSecondTopic(
          fixture.database(), ProcessingFixture.CONSUMER_GROUP, "test", KeyRules.DEFAULT);
      EngineConsumer.warnOfSecondTopic(
          fixture.database(), "another-group", "orders", KeyRules.DEFAULT);
      assertThat(written.list).isEmpty();

      EngineConsumer.warnOfSecondTopic(
          fixture.database(), ProcessingFixture.CONSUMER_GROUP, "orders", KeyRules.DEFAULT);
      EngineConsumer.warnOfSecondTopic(
          fixture.database(),
          ProcessingFixture.CONSUMER_GROUP,
          "zebra",
          ConsumerRules.DEFAULT.with(Rule.DEDUP_KEY, "key").keys());
      assertThat(written.list)
          .extracting(ILoggingEvent::getFormattedMessage)
          .satisfiesExactly(
              line -> assertThat(line).contains("count as duplicates"),
              line -> assertThat(line).contains("applied twice"))
          .allMatch(line -> line.contains("has processed topic test before"));
    } finally {
      logger.detachAppender(written);
    }
  }
}
