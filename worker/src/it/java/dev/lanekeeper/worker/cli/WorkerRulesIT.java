package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.Messages.with;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static dev.lanekeeper.testing.RecordedStream.plain;
import static dev.lanekeeper.testing.RecordedStream.rules;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.consumer.WorkerRules;
import dev.lanekeeper.core.message.QueueGroup;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.Optional;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.slf4j.LoggerFactory;

@ParameterizedClass
@EachDatabase
class WorkerRulesIT {
  private final Logger logger = (Logger) LoggerFactory.getLogger("dev.lanekeeper.events");
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final ProcessingFixture fixture;

  WorkerRulesIT(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void close() {
    logger.detachAppender(log);
    fixture.close();
  }

  @Test
  void newConsumerGroupKeepsQueueOrderAndSortsKeys() {
    start("");
    fixture.process(sequenced("A", 1));

    assertThat(start("").values()).containsEntry(Rule.KEY_ORDER, "sorted");
    assertThat(fixture.query("select setting from consumer_rule where name = 'group-key'"))
        .containsExactly("queue");
    assertThat(log.list).isEmpty();
  }

  @Test
  void olderConsumerGroupWithOnlyGroupedMessagesGetsQueueOrderAndKeepsItsKeys() {
    fixture.process(with(unsequenced("A", "1"), "lastinsequence", "true"));
    start("");
    ConsumerRules rules = start("");

    assertThat(rules.get(Rule.GROUP_KEY)).isEqualTo("queue");
    assertThat(rules.get(Rule.KEY_ORDER)).isEqualTo(Rule.KEYS_AS_SENT);
    assertThat(log.list).isEmpty();
  }

  @Test
  void consumerGroupThatProcessedMessagesByThemselvesKeepsThatUntilItIsChanged() {
    fixture.uses(rules("--group-key message --dedup-key key"));
    fixture.process(fixture.grouped(plain("1", "{}")));

    assertThat(
            Stream.of("", "", "--group-key queue", "")
                .map(options -> start(options).get(Rule.GROUP_KEY)))
        .containsExactly("message", "message", "queue", "queue");
    assertThat(log.list)
        .hasSize(3)
        .first()
        .asString()
        .contains("WARN", "keeps --group-key message");
  }

  @Test
  void changedRuleIsLoggedWithItsEffect() {
    start("--dedup-key key");
    start("--dedup-key json:/id");
    start("--dedup-key json:/id");

    assertThat(log.list)
        .singleElement()
        .asString()
        .contains("--dedup-key", "was \"key\" and is \"json:/id\"", "applied twice");
  }

  @Test
  void commandUsesTheRecordedRulesUnlessAnOptionNamesOthers() {
    fixture.process(plain("k", "{}"));
    start("--dedup-key key");
    MessageHandler handler = (message, handle) -> Optional.empty();
    String queue = QueueGroup.name("broker-a", 0);

    CommandRun.of(
        fixture, handler, "groups", "redrive", queue, "--reason=test", "--dedup-key=cloudevents");
    assertThat(fixture.query("select event_id from inbox")).isEmpty();

    CommandRun.of(fixture, handler, "groups", "redrive", queue, "--reason=test");
    assertThat(fixture.query("select event_id from inbox")).containsExactly("k");
  }

  private ConsumerRules start(String options) {
    Jdbi jdbi = fixture.database().jdbi();
    ConsumerRules rules =
        WorkerRules.resolve(jdbi, CONSUMER_GROUP, rules(options), Spelling.COMMAND_LINE);
    WorkerRules.record(jdbi, CONSUMER_GROUP, rules, Spelling.COMMAND_LINE);
    return rules;
  }
}
