package dev.lanekeeper.engine.internal.runtime;

import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.QueueGroup;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.LanekeeperException;
import dev.lanekeeper.engine.NonTransactionalHandler;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RecordedStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.ds.PGSimpleDataSource;

class KeyRuleCheckTest {
  private static final MessageHandler HANDLER = (_, _) -> Optional.empty();
  private static final NonTransactionalHandler LISTENER = _ -> {};

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);

  @ParameterizedTest
  @CsvSource({
    "group-key, message, queue",
    "dedup-key, key, cloudevents",
    "dedup-compare, id, content",
    "sequence-key, json:/version, cloudevents",
    "type-key, tag, cloudevents",
    "sequence-rule, rising, consecutive",
    "first-sequence, any, 1",
    "ignore-types, viewed, ''"
  })
  void recordedRuleMustBeSetUntilItIsChangedExplicitly(String rule, String value, String standard) {
    start(HANDLER, Map.of(rule, value));

    assertThatThrownBy(() -> start(HANDLER, Map.of()))
        .isInstanceOf(LanekeeperException.class)
        .hasMessageContaining("set:\n  consumer.set(\"%s\", \"%s\")\n", rule, value);
    assertThat(recorded(rule)).containsExactly(value);

    start(HANDLER, Map.of(rule, standard));
    start(HANDLER, Map.of());
    assertThat(recorded(rule)).containsExactly(standard);
  }

  @Test
  void secondWorkerWithTheSameRulesStarts() {
    try (Lanekeeper first = engine(HANDLER, Map.of("dedup-key", "key"))) {
      first.start();
      start(HANDLER, Map.of("dedup-key", "key"));
    }

    assertThat(fixture.query("select state from worker")).containsExactly("stopped", "stopped");
  }

  @Test
  void filterCanBeRemoved() {
    start(HANDLER, Map.of("tags", "paid"));
    start(HANDLER, Map.of());

    assertThat(recorded("tags")).containsExactly("");
  }

  @Test
  void defaultOfAListenerDoesNotCountAsSet() {
    start(LISTENER, Map.of("dedup-key", "key"));

    assertThatThrownBy(() -> start(LISTENER, Map.of()))
        .hasMessageContainingAll("\"dedup-key\", \"key\"", "\"dedup-key\", \"message-id\"");
  }

  @Test
  void listenerRestartsWithItsDefaultsAndCanAddASequenceKey() {
    start(LISTENER, Map.of());
    start(LISTENER, Map.of());
    start(LISTENER, Map.of("sequence-key", "json:/version"));

    assertThat(recorded("sequence-rule")).containsExactly("consecutive");
  }

  @Test
  void listenerThatBecomesTransactionalMustSetItsFormerDefaults() {
    start(LISTENER, Map.of());

    assertThatThrownBy(() -> start(HANDLER, Map.of()))
        .hasMessageContainingAll("\"dedup-key\", \"message-id\"", "\"sequence-rule\", \"none\"");
  }

  @Test
  void operationUsesTheRecordedRulesAndLeavesThem() throws InterruptedException {
    start(HANDLER, Map.of("dedup-key", "key"));
    fixture.process(RecordedStream.plain("k", "{}"));

    try (Lanekeeper keeper = engine(HANDLER, Map.of())) {
      keeper
          .consumer(CONSUMER_GROUP)
          .operations("ada", "test")
          .redriveWithResult(QueueGroup.name("broker-a", 0));
    }

    assertThat(fixture.query("select event_id from inbox")).containsExactly("k");
    assertThat(recorded("dedup-key")).containsExactly("key");
  }

  private void start(MessageHandler handler, Map<String, String> settings) {
    try (Lanekeeper keeper = engine(handler, settings)) {
      keeper.start();
    }
  }

  private Lanekeeper engine(MessageHandler handler, Map<String, String> settings) {
    PGSimpleDataSource dataSource = new PGSimpleDataSource();
    dataSource.setUrl(fixture.url());
    return Lanekeeper.builder(dataSource)
        .localDelivery(true)
        .consumer(
            "test", CONSUMER_GROUP, consumer -> settings.forEach(consumer.handler(handler)::set))
        .build();
  }

  private List<String> recorded(String rule) {
    return fixture.query("select setting from consumer_rule where name = '" + rule + "'");
  }
}
