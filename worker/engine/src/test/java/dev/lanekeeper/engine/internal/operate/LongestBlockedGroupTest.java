package dev.lanekeeper.engine.internal.operate;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.key;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.GroupQueries;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.LongestBlockedGroup;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Tests the query for the longest-held groups, on every database. */
@ParameterizedClass
@EachDatabase
class LongestBlockedGroupTest {
  private final ProcessingFixture fixture;

  LongestBlockedGroupTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void longestHeldGroupComesFirstWithItsHeldCount() {
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("parked", 1));
    fixture.process(sequenced("parked", 2));
    fixture.process(sequenced("parked", 3));
    fixture.process(sequenced("waiting", 2));

    List<LongestBlockedGroup> slowest = read(10);
    assertThat(slowest)
        .extracting(LongestBlockedGroup::key)
        .containsExactly(key("parked"), key("waiting"));
    assertThat(slowest)
        .extracting(LongestBlockedGroup::state)
        .containsExactly(GroupState.PARKED, GroupState.WAITING);
    assertThat(slowest).extracting(LongestBlockedGroup::held).containsExactly(3L, 1L);
    assertThat(slowest.get(0).attempts()).isPositive();
    assertThat(slowest.get(0).waited()).isBetween(Duration.ZERO, Duration.ofMinutes(5));
    assertThat(read(1)).hasSize(1);
  }

  private List<LongestBlockedGroup> read(int limit) {
    return new GroupQueries(fixture.database().jdbi(), ProcessingFixture.CONSUMER_GROUP)
        .longestBlocked(limit);
  }
}
