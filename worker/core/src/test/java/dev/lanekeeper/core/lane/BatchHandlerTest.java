package dev.lanekeeper.core.lane;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.BatchLimits;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** A batch handler behind lanes, on each database. */
@ParameterizedClass
@EachDatabase
class BatchHandlerTest {

  private final List<List<String>> batches = new CopyOnWriteArrayList<>();
  private final ProcessingFixture fixture;
  private final LaneWorker worker;

  BatchHandlerTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    fixture.setMessagesPerTransaction(100);
    fixture.useBatchHandler(this::handle);
    worker = new LaneWorker(fixture, 1);
  }

  private void handle(List<Message> messages, Handle handle) {
    batches.add(messages.stream().map(it -> it.messageGroup() + it.dedupKey().id()).toList());
    for (Message message : messages) {
      handle.execute(
          "insert into effect_log (message_group, event_id) values (?, ?)",
          message.messageGroup(),
          message.dedupKey().id());
      if (message.dedupKey().id().equals("poison")) {
        throw new IllegalStateException("poison");
      }
    }
  }

  @AfterEach
  void close() {
    worker.close();
    fixture.close();
  }

  @Test
  void batchHasWhatIsWaitingInTheOrderOfEachGroup() throws Exception {
    worker.receive(sequenced("B", 1), sequenced("A", 1), sequenced("B", 2), Messages.last("A", 2));
    worker.receive(sequenced("B", 3));

    assertThat(batches).containsExactly(List.of("A1", "A2", "B1", "B2"), List.of("B3"));
    assertThat(
            fixture.query("select concat(state, last_sequence) from message_group order by name"))
        .containsExactly("ended2", "open3");
  }

  @Test
  void batchHasNoDuplicateAndNothingBehindAGapAParkedOrAnEndedGroup() throws Exception {
    worker.receive(unsequenced("P", "poison"));
    worker.receive(unsequenced("D", "1"), sequenced("E", 1));
    worker.awaitIdle();
    batches.clear();

    worker.receive(
        unsequenced("D", "1"),
        unsequenced("D", "2"),
        unsequenced("D", "2"),
        sequenced("G", 1),
        sequenced("G", 3),
        unsequenced("P", "behind"),
        Messages.last("E", 2),
        sequenced("E", 3));
    worker.awaitIdle();

    assertThat(batches.stream().flatMap(List::stream)).containsExactlyInAnyOrder("D2", "G1", "E2");
  }

  @Test
  void onlyTheMessageAtFaultUsesAttemptsAndParksItsGroup() throws Exception {
    worker.receive(
        IntStream.range(0, 64)
            .mapToObj(i -> unsequenced("g" + i % 8, i == 45 ? "poison" : "" + i))
            .toArray(RawMessage[]::new));
    worker.awaitIdle();

    assertThat(fixture.query("select name from message_group where state = 'parked'"))
        .containsExactly("g5");
    assertThat(fixture.effects("g5")).containsExactly("5", "13", "21", "29", "37");
    assertThat(fixture.effects("g4"))
        .containsExactly("4", "12", "20", "28", "36", "44", "52", "60");
    assertThat(fixture.query("select distinct attempts from inbox")).containsExactly("1");
    assertThat(fixture.failures()).hasSize(ProcessingFixture.MAX_ATTEMPTS);
    assertThat(batches).as("far fewer calls than messages").hasSizeLessThan(32);
    assertThat(batches.stream().filter(batch -> batch.contains("g5poison")).map(List::size))
        .as("the first failure quarters a large batch")
        .startsWith(64, 16);
    assertThat(fixture.shared())
        .as("savepoints find the message in its quarter")
        .filteredOn(committed -> !committed)
        .hasSizeLessThanOrEqualTo(3);
  }

  @Test
  void batchesGrowToTheirLargestSizeDuringABacklog() throws Exception {
    fixture.setBatchLimits(new BatchLimits(2, 4));
    List<Integer> sizes = new CopyOnWriteArrayList<>();
    fixture.useBatchHandler((messages, _) -> sizes.add(messages.size()));

    try (LaneWorker growing = new LaneWorker(fixture, 1)) {
      growing.receive(messages(1, 40).toArray(RawMessage[]::new));
    }

    assertThat(sizes).startsWith(2).contains(4).allMatch(size -> size <= 4);
  }

  /** The purge and the loading of deferred messages are such work. */
  @Test
  void otherWorkDoesNotWaitForTheWholeBacklog() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    CompletableFuture<Void> submitted = new CompletableFuture<>();
    CompletableFuture<Integer> callsBefore = new CompletableFuture<>();
    fixture.setMessagesPerTransaction(4);
    fixture.useBatchHandler((_, _) -> {
      submitted.join();
      calls.incrementAndGet();
    });

    try (LaneWorker busy = new LaneWorker(fixture, 1)) {
      busy.submit(messages(1, 40).toArray(RawMessage[]::new));
      busy.lanes.runAsHandler(() -> callsBefore.complete(calls.get()));
      submitted.complete(null);
      busy.awaitIdle();
    }

    assertThat(calls).hasValue(10);
    assertThat(callsBefore.get()).isLessThanOrEqualTo(2);
  }

  @Test
  void largeBatchNeedsHardlyMoreStatementsThanASmallOne() {
    fixture.useBatchHandler((_, _) -> {});
    AtomicInteger statements = new AtomicInteger();
    fixture.setSqlLogger(
        new SqlLogger() {
          @Override
          public void logAfterExecution(StatementContext context) {
            statements.incrementAndGet();
          }
        });
    fixture.applyTogether(messages(1, 50));

    List<Integer> counts = new ArrayList<>();
    for (List<RawMessage> batch : List.of(messages(2, 2), messages(3, 2), more())) {
      statements.set(0);
      assertThat(fixture.applyTogether(batch)).isTrue();
      counts.add(statements.get());
    }

    // Except on PostgreSQL, StatementSizes splits the inbox rows of the large batch in two.
    int further = fixture.database().product() == DatabaseProduct.POSTGRESQL ? 0 : 1;
    int ofSmall = counts.get(0);
    assertThat(ofSmall)
        .isLessThanOrEqualTo(
            switch (fixture.database().product()) {
              case POSTGRESQL -> fixture.reportsEndOfTransaction() ? 4 : 5;
              case MARIADB -> 5;
              case H2 -> 7;
            });
    assertThat(counts).containsExactly(ofSmall, ofSmall, ofSmall + further);
  }

  @Test
  void batchStoresNumbersBeyond32BitsAndAnyText() {
    fixture.uses(ConsumerRules.DEFAULT.with(Rule.SEQUENCE_RULE, "rising"));
    String name = "订单 '\"\\{,}?:x<y>";
    for (long number : List.of(1L << 40, 1L << 41)) {
      assertThat(fixture.applyTogether(List.of(sequenced(name, number), sequenced("B", number))))
          .isTrue();
    }

    assertThat(fixture.query("select name from message_group where last_sequence = 2199023255552"))
        .containsExactlyInAnyOrder(name, "B");
    assertThat(fixture.process(sequenced(name, 1L << 40))).isInstanceOf(Outcome.Duplicate.class);
  }

  private static List<RawMessage> messages(long sequence, int groups) {
    return IntStream.range(0, groups).mapToObj(i -> sequenced("g" + i, sequence)).toList();
  }

  private static List<RawMessage> more() {
    return Stream.concat(messages(2, 50).stream().skip(2), messages(3, 50).stream().skip(2))
        .toList();
  }
}
