package dev.lanekeeper.core.store.consumer;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabases;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

class ConsumerNamesTest {
  private final ConsumerNames names = new ConsumerNames("shop");

  @ParameterizedTest
  @EachDatabase
  void topicKeepsItsNameWhateverTheListIs(DatabaseProduct product) {
    try (Database database = TestDatabases.create(product)) {
      Jdbi jdbi = database.jdbi();
      assertThat(register(jdbi, "orders")).containsExactly("shop");

      assertThat(register(jdbi, "bills", "orders")).containsExactly("shop@bills", "shop");
      assertThat(register(jdbi, "orders", "bills")).containsExactly("shop", "shop@bills");
      assertThat(register(jdbi, "bills")).containsExactly("shop@bills");
      assertThat(register(jdbi, "audits")).containsExactly("shop@audits");
      assertThat(register(jdbi, "orders")).containsExactly("shop");
      assertThat(jdbi.withHandle(names::topics))
          .containsExactly(
              new TopicConsumer("shop", "orders"),
              new TopicConsumer("shop@audits", "audits"),
              new TopicConsumer("shop@bills", "bills"));
    }
  }

  @ParameterizedTest
  @EachDatabase
  void workersThatStartTogetherGiveTheGroupsNameToOneTopic(DatabaseProduct product) {
    try (Database database = TestDatabases.create(product)) {
      List<CompletableFuture<String>> workers =
          Stream.of("a", "b", "c", "d")
              .map(topic ->
                  CompletableFuture.supplyAsync(
                      () ->
                          new TopicRegistration(names, topic, List.of(topic, "z"))
                              .register(database.jdbi()),
                      task -> new Thread(task).start()))
              .toList();

      assertThat(workers.stream().map(CompletableFuture::join)).containsOnlyOnce("shop");
    }
  }

  @Test
  void rowsOfAnEarlierVersionKeepTheirName() {
    try (ProcessingFixture fixture = fixture()) {
      fixture.process(sequenced("A", 1));
      String group = ProcessingFixture.CONSUMER_GROUP;
      ConsumerNames used = new ConsumerNames(group);
      List<String> topics = List.of("bills", "test");

      assertThat(new TopicRegistration(used, "bills", topics).register(fixture.database().jdbi()))
          .isEqualTo(group + "@bills");
      assertThat(new TopicRegistration(used, "test", topics).register(fixture.database().jdbi()))
          .isEqualTo(group);
    }
  }

  @Test
  void groupWithOneTopicKeepsItsInboxWhenTheEventsMove() {
    try (Database database = TestDatabases.create(DatabaseProduct.H2)) {
      assertThat(register(database.jdbi(), "orders")).containsExactly("shop");
      assertThat(register(database.jdbi(), "orders-v2")).containsExactly("shop");
      assertThat(register(database.jdbi(), "bills", "orders-v2"))
          .containsExactly("shop@bills", "shop");
    }
  }

  @Test
  void topicsThatHaveSharedAnInboxAreNotSeparated() {
    try (ProcessingFixture fixture = fixture()) {
      fixture.process(sequenced("A", 1));
      fixture.process(sequenced("B", 1));
      Jdbi jdbi = fixture.database().jdbi();
      jdbi.useHandle(
          handle -> handle.execute("update message_group set topic = 'moved' where name = 'B'"));
      ConsumerNames used = new ConsumerNames(ProcessingFixture.CONSUMER_GROUP);

      assertThatThrownBy(
              () -> new TopicRegistration(used, "test", List.of("test", "moved")).register(jdbi))
          .isInstanceOf(ProgramException.class)
          .hasMessageContaining("moved and test with one inbox");
    }
  }

  @Test
  void topicThatIsAddedDuringAPauseIsPausedToo() {
    try (Database database = TestDatabases.create(DatabaseProduct.H2)) {
      Jdbi jdbi = database.jdbi();
      ConsumerPauses pauses = new ConsumerPauses();
      register(jdbi, "orders");
      jdbi.useHandle(handle -> pauses.begin(handle, "shop", "ann", "disk", Optional.empty()));

      register(jdbi, "orders", "bills");
      Optional<ConsumerPause> inherited =
          jdbi.withHandle(handle -> pauses.current(handle, "shop@bills"));
      assertThat(inherited).map(ConsumerPause::reason).contains("disk");

      jdbi.useHandle(handle -> pauses.end(handle, "shop@bills"));
      register(jdbi, "orders", "bills", "audits");
      assertThat(TestDatabases.query(jdbi, "select consumer_group from consumer_pause"))
          .containsExactly("shop");
    }
  }

  @Test
  void removedTopicIsListedWhileAWorkerThatWasCutOffReceivesItAgain() {
    try (Database database = TestDatabases.create(DatabaseProduct.H2);
        Handle handle = database.jdbi().open()) {
      RemovedTopics removed = new RemovedTopics("shop");
      removed.add(handle, "bills");
      assertThat(removed.list(handle)).containsExactly("bills");

      new WorkerRows().insert(handle, "returned", worker("shop"), WorkerState.RECEIVING);

      assertThat(removed.list(handle)).isEmpty();
    }
  }

  private static WorkerRow.Identity worker(String name) {
    return new WorkerRow.Identity(name, "bills", "host", 1, "1.0", "simple", List.of("ledger"));
  }

  private static ProcessingFixture fixture() {
    return new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);
  }

  private List<String> register(Jdbi jdbi, String... topics) {
    return Stream.of(topics)
        .map(topic -> new TopicRegistration(names, topic, List.of(topics)).register(jdbi))
        .toList();
  }
}
