package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.ExaminedRows;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** On PostgreSQL, working off a group's deferred messages does not read all of them each time. */
@Tag("long")
class DeferredMessagesCostIT {
  private static final String COPY =
      """
      insert into deferred_message
        (consumer_group, topic, message_group, source, event_id, message_keys, properties, body,
         body_size, message_id, delivery_attempt, born_at, received_at, due_at, queue_name)
      select consumer_group, topic, message_group, source, concat('e', x), message_keys, properties, body,
             body_size, concat('m', x), delivery_attempt, born_at, received_at, due_at, queue_name
        from deferred_message, %s
      """;

  @Test
  void batchAndReleaseReadFewRows() throws Exception {
    DatabaseProduct product = DatabaseProduct.POSTGRESQL;
    String url = TestDatabases.newUrl(product);
    try (ExaminedRows examined = new ExaminedRows(url);
        ProcessingFixture fixture = new ProcessingFixture(product, url, examined.database())) {
      Deferrals deferrals = fixture.processing().deferrals();
      deferrals.storeUnclaimed(List.of(unsequenced("A", "1")), Deferrals.UNLIMITED);
      fixture.execute(COPY.formatted(TestDatabase.of(product).numbersTo(3000)));
      examined.take();

      assertThat(fixture.applyTogether(List.of(unsequenced("A", "2"), unsequenced("B", "3"))))
          .isFalse();
      assertThat(deferrals.releaseEmpty(List.of(ProcessingFixture.key("A")))).isEmpty();

      assertThat(examined.take())
          .isNotEmpty()
          .allSatisfy((sql, rows) -> assertThat(rows).as(sql).isLessThan(20));
    }
  }
}
