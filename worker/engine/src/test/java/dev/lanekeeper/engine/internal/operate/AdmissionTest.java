package dev.lanekeeper.engine.internal.operate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.consumer.TestHeartbeat;
import dev.lanekeeper.core.consumer.WorkerRules;
import dev.lanekeeper.core.consumer.WorkerSettings;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.consumer.Condition;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.deferred.DeferredMessage;
import dev.lanekeeper.core.store.deferred.DeferredMessages;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.TestDatabases;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

@ParameterizedClass
@EachDatabase
class AdmissionTest {

  private final Database database;

  AdmissionTest(DatabaseProduct product) {
    database = TestDatabases.create(product);
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void workerWithOtherTagsWaitsUntilTheOthersHaveStopped() {
    TestHeartbeat first = start("orders", Rule.TAGS, "paid,sent");
    TestHeartbeat second = start("orders", Rule.TAGS, "sent,paid");
    TestHeartbeat updated = start("orders", Rule.TAGS, "shipped");
    first.beat();
    updated.beat();
    assertThat(admitted(first, second, updated)).containsExactly(true, true, false);
    assertThat(headline().detail()).contains("--tags \"shipped\" instead of");

    first.end();
    beat(updated);
    assertThat(admitted(updated)).containsExactly(false);
    second.end();
    beat(updated);

    assertThat(admitted(updated)).containsExactly(true);
    assertThat(headline().kind()).isEqualTo(Condition.Kind.OK);
  }

  @Test
  void topicAndKeysMustAgreeToo() {
    start("orders", Rule.DEDUP_KEY, "key");

    assertThat(start("other", Rule.DEDUP_KEY, "tag").events)
        .singleElement()
        .asString()
        .contains("topic \"other\" instead of \"orders\" and --dedup-key \"tag\"");
  }

  @Test
  void workerWithAnotherHandlerWaitsUntilTheOthersHaveStopped() {
    TestHeartbeat shop = startHandler("Shop.java");
    TestHeartbeat jar = startHandler("com.example.Shop");
    TestHeartbeat points = startHandler("Points.java");
    TestHeartbeat mail = startHandler("Mail.java");
    beat(shop, jar, points, mail);

    assertThat(admitted(shop, jar, points, mail)).containsExactly(true, true, false, false);
    assertThat(points.events)
        .allMatch(event -> event.contains("handler \"Points.java\" instead of"));
    assertThat(new WorkerSettings(database.jdbi(), "shop").currentHandlers().name())
        .as("the handler with which commands compare theirs")
        .contains("Shop");

    shop.end();
    jar.end();
    beat(points, mail);

    assertThat(admitted(points, mail)).containsExactlyInAnyOrder(true, false);
  }

  @Test
  void handlerOfAWorkerThatReportsOnlyItsNameIsCompared() {
    startHandler("application");
    execute("update worker set health = replace(health, '\"handler\"', '\"unknown\"')");

    assertThat(admitted(startHandler("application"), startHandler("billing")))
        .containsExactly(true, false);
  }

  private TestHeartbeat startHandler(String name) {
    TestHeartbeat worker =
        new TestHeartbeat(database.jdbi(), "orders", ConsumerRules.DEFAULT, name);
    worker.start();
    return worker;
  }

  @Test
  void onlyOneOfTwoWaitingRulesIsAdmitted() {
    TestHeartbeat running = start("orders", Rule.TAGS, "a");
    TestHeartbeat second = start("orders", Rule.TAGS, "b");
    TestHeartbeat third = start("orders", Rule.TAGS, "c");
    beat(second, third);
    running.end();

    beat(second, third);

    assertThat(admitted(second, third)).containsExactlyInAnyOrder(true, false);
  }

  @Test
  void frozenWorkerYieldsToItsReplacement() {
    TestHeartbeat frozen = start("orders", Rule.TAGS, "a");
    execute("update worker set heartbeat_at = heartbeat_at - interval '1' hour");
    TestHeartbeat replacement = start("orders", Rule.TAGS, "b");

    beat(frozen, replacement);

    assertThat(admitted(frozen, replacement)).containsExactly(false, true);
  }

  @Test
  void deferredMessagesDelayReceivingOnlyAfterTheGroupKeyOrTheTopicHasChanged() {
    WorkerRules.record(database.jdbi(), "shop", ConsumerRules.DEFAULT, Spelling.COMMAND_LINE);
    RawMessage raw = Messages.unsequenced("A", "1");
    DeferredMessage deferred =
        new DeferredMessage(raw, raw.messageIdDedupKey(), Duration.ZERO, Duration.ZERO);
    database
        .jdbi()
        .useTransaction(handle -> new DeferredMessages().add(handle, "shop", List.of(deferred)));

    assertThat(receivesAtOnce("test", Rule.GROUP_KEY)).isFalse();
    assertThat(receivesAtOnce("moved", Rule.TYPE_KEY)).isFalse();
    assertThat(receivesAtOnce("test", Rule.TYPE_KEY)).isTrue();
  }

  private boolean receivesAtOnce(String topic, Rule changed) {
    TestHeartbeat worker = start(topic, changed, "key");
    worker.end();
    return worker.gate.state().receives();
  }

  private TestHeartbeat start(String topic, Rule rule, String value) {
    TestHeartbeat worker =
        new TestHeartbeat(database.jdbi(), topic, ConsumerRules.DEFAULT.with(rule, value));
    worker.start();
    return worker;
  }

  /** Runs enough rounds of heartbeats for the workers to agree. */
  private static void beat(TestHeartbeat... workers) {
    for (int round = 0; round < 3; round++) {
      Stream.of(workers).forEach(TestHeartbeat::beat);
    }
  }

  private static Stream<Boolean> admitted(TestHeartbeat... workers) {
    return Stream.of(workers).map(worker -> worker.gate.state().processes());
  }

  private Condition headline() {
    return new ConsumerOperations(database.jdbi()).status("shop").headline();
  }

  private void execute(String sql) {
    database.jdbi().useHandle(handle -> handle.execute(sql));
  }
}
