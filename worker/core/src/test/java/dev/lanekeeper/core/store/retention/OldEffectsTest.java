package dev.lanekeeper.core.store.retention;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestParts;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Tests which effect rows the retention purge deletes. */
@ParameterizedClass
@EachDatabase
class OldEffectsTest {
  private final ProcessingFixture fixture;

  OldEffectsTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    EffectHandler handler = (_, _) -> Optional.of("called");
    fixture.useEffectHandler(handler, OnUnknownEffect.PARK);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void onlyOldCompletedEffectsOfSettledMessagesArePurged() {
    for (String group :
        new String[] {"done", "young", "unknown", "in_progress", "held", "deferred"}) {
      assertThat(fixture.process(sequenced(group, 1))).isInstanceOf(Outcome.Applied.class);
    }
    fixture.process(sequenced("held", 3));
    DeferredRows.add(fixture, sequenced("deferred", 1));
    updateEffects("state = 'unknown' where message_group = 'unknown'");
    updateEffects("state = 'in_progress' where message_group = 'in_progress'");
    updateEffects("event_id = '3' where message_group = 'held'");
    updateEffects("changed_at = timestamp '2020-01-01 00:00:00' where message_group <> 'young'");
    Duration week = Duration.ofDays(7);
    Purge purge =
        new Purge(
            fixture.database().jdbi(),
            CONSUMER_GROUP,
            "this",
            new Retention(week, week, Optional.empty(), Optional.empty()),
            TestParts.SERIAL,
            System::nanoTime);
    assertThat(purge.next()).isEqualTo(new PurgeResult(0, 0, 1, true));
    assertThat(purge.next()).isEqualTo(PurgeResult.EMPTY);
    assertThat(fixture.query("select message_group from effect order by message_group"))
        .containsExactly("deferred", "held", "in_progress", "unknown", "young");
  }

  private void updateEffects(String setClause) {
    fixture.database().jdbi().useHandle(handle -> handle.execute("update effect set " + setClause));
  }
}
