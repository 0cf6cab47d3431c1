package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.GroupQueries;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.testing.ExaminedRows;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabase;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.testing.TestDelivery;
import java.util.List;
import java.util.stream.LongStream;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No statement for a held message reads the other messages of its group, or other groups. */
@Tag("long")
class HeldMessagesCostIT {
  private static final int BATCH = 32;
  private static final GroupKey GROUP = ProcessingFixture.key("A");

  /** Copies the second held message. Its keys come from its columns. */
  private static final String COPY =
      """
      insert into held_message
        (consumer_group, topic, message_group, position, status, why, source, event_id, type, sequence,
         message_format, fingerprint, message_keys, properties, body, message_id, delivery_attempt,
         born_at, attempts, received_at, held_at)
      select consumer_group, topic, message_group, 2 + x, status, why, source, concat('', 2 + x), type,
             sequence + x, message_format, fingerprint, message_keys, properties, body, concat('m', x),
             delivery_attempt, born_at, attempts, received_at, held_at
        from held_message, %s
       where position = 2
      """;

  private static final int GROUPS = 500;

  /** Gives further groups, whose names come first, a copy of each held message. */
  private static final List<String> COPY_GROUP =
      List.of(
          """
          insert into message_group
            (consumer_group, topic, name, state, last_sequence, held_count, changed_by, changed_at)
          select consumer_group, topic, x, state, last_sequence, held_count, changed_by, changed_at
            from message_group, generate_series(1, %d) x
          """,
          """
          insert into held_message
            (consumer_group, topic, message_group, position, status, why, source, event_id, fingerprint,
             message_keys, properties, body, message_id, delivery_attempt, born_at, attempts,
             received_at, held_at)
          select consumer_group, topic, x, position, status, why, x, event_id, fingerprint,
                 message_keys, properties, body, message_id, delivery_attempt, born_at, attempts,
                 received_at, held_at
            from held_message, generate_series(1, %d) x
          """);

  /** Unlike rows, pages include the entries that a scan of an index passes over. */
  private static final String INDEX_PAGES =
      """
      select sum(pg_stat_get_xact_blocks_fetched(indexrelid))
        from pg_index
       where indrelid = 'held_message'::regclass
      """;

  @Test
  void postgresReadsNoOtherGroupForAHeadAndEachOnceForTheLongestBlocked() throws Exception {
    DatabaseProduct product = DatabaseProduct.POSTGRESQL;
    String url = TestDatabases.newUrl(product);
    try (ExaminedRows examined = new ExaminedRows(url);
        ProcessingFixture fixture = new ProcessingFixture(product, url, examined.database())) {
      LongStream.rangeClosed(2, 5).forEach(early -> fixture.process(sequenced("A", early)));
      COPY_GROUP.forEach(sql -> fixture.execute(sql.formatted(GROUPS)));
      Jdbi jdbi = examined.database().jdbi();

      jdbi.useTransaction(handle -> {
        assertThat(new HeldMessages().next(handle, GROUP, 1)).isPresent(); // Planning reads too.
        long before = handle.createQuery(INDEX_PAGES).mapTo(Long.class).one();
        assertThat(new HeldMessages().next(handle, GROUP, 1)).isPresent();
        assertThat(handle.createQuery(INDEX_PAGES).mapTo(Long.class).one()).isLessThan(before + 6);
      });

      examined.take();
      assertThat(new GroupQueries(jdbi, GROUP.consumerGroup()).longestBlocked(10)).hasSize(10);
      assertThat(examined.take().values()).isNotEmpty().allMatch(rows -> rows < 10 * GROUPS);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "POSTGRESQL, false, 1000",
    "POSTGRESQL, false, 10000",
    "POSTGRESQL, true, 10000",
    "MARIADB, false, 10000",
    "MARIADB, true, 10000"
  })
  void holdingRedrivingAndResumingReadFewRows(DatabaseProduct product, boolean isNumbered, int held)
      throws Exception {
    String url = TestDatabases.newUrl(product);
    try (ExaminedRows examined = new ExaminedRows(url);
        ProcessingFixture fixture = new ProcessingFixture(product, url, examined.database())) {
      fixture.setMaxHeld(2 * held);
      fixture.setMessagesPerTransaction(BATCH);
      fixture.handlerDoes((_, _) -> {
        throw new RejectedMessageException("not yet");
      });
      fixture.process(message(1, isNumbered));
      fixture.process(message(2, isNumbered));
      fixture.handlerSucceeds();
      fixture.execute(COPY.formatted(TestDatabase.of(product).numbersTo(held - 2)));
      fixture.execute("update message_group set held_count = " + held);
      examined.take();

      assertThat(fixture.process(message(held + 1, isNumbered))).isInstanceOf(Outcome.Held.class);
      assertFewRows(examined);

      redrive(fixture, 1);
      examined.take(); // Once in a redrive, the group is searched for its reason.
      redrive(fixture, 1);
      redrive(fixture, BATCH);
      fixture.execute("update message_group set state = 'waiting', reason = null");
      assertThat(fixture.groupsToDrain()).containsExactly(GROUP);
      assertThat(fixture.drainNext(GROUP, TestDelivery.repeated()))
          .isEqualTo(new Outcome.Applied(true));
      assertFewRows(examined);
    }
  }

  private static void redrive(ProcessingFixture fixture, int messages) {
    HandlerSlot sharing =
        new HandlerSlot() {
          @Override
          public int batchLimit() {
            return BATCH;
          }
        };
    Redrives redrives = fixture.processing().redrives();
    assertThat(redrives.redriveNext(GROUP, "ada", sharing, _ -> true, messages))
        .isEqualTo(new Redrives.Result(new Outcome.Applied(true), messages));
  }

  private static void assertFewRows(ExaminedRows examined) {
    assertThat(examined.take())
        .isNotEmpty()
        .allSatisfy((sql, rows) -> assertThat(rows).as(sql).isLessThan(5 * BATCH));
  }

  private static RawMessage message(int number, boolean isNumbered) {
    return isNumbered ? sequenced("A", number) : unsequenced("A", Integer.toString(number));
  }
}
