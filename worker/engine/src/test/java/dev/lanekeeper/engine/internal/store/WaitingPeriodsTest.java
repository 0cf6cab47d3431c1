package dev.lanekeeper.engine.internal.store;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.consumer.TopicConsumer;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** The error search pages through blocked groups by time period, on every database. */
@ParameterizedClass
@EachDatabase
class WaitingPeriodsTest {
  private static final BlockedSearch.Filter WAITING =
      new BlockedSearch.Filter(
          EnumSet.of(GroupState.WAITING),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  private final ProcessingFixture fixture;

  WaitingPeriodsTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void everyGroupIsInOnePeriod() {
    for (String group : List.of("A", "B", "C", "D", "E")) {
      fixture.process(sequenced(group, 2));
    }

    WaitingPeriods.Period first = next(Instant.EPOCH);
    WaitingPeriods.Period second = next(first.until().orElseThrow());
    WaitingPeriods.Period last = next(second.until().orElseThrow());

    assertThat(last.until()).isEmpty();
    assertThat(names(first)).containsExactly("A", "B");
    assertThat(names(second)).containsExactly("C", "D");
    assertThat(names(last)).containsExactly("E");
  }

  private WaitingPeriods.Period next(Instant after) {
    return fixture
        .database()
        .reading()
        .withHandle(handle -> new WaitingPeriods().next(handle, CONSUMER_GROUP, after, 2));
  }

  private List<String> names(WaitingPeriods.Period period) {
    return fixture
        .database()
        .reading()
        .withHandle(handle ->
            new BlockedSearch()
                .find(handle, new TopicConsumer(CONSUMER_GROUP, "test"), WAITING.in(period), 9))
        .stream()
        .map(group -> group.key().name())
        .toList();
  }
}
