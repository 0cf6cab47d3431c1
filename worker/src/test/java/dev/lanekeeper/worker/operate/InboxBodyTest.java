package dev.lanekeeper.worker.operate;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.ProcessingFixture.key;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.InboxBody;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Tests how the inbox stores the bodies of applied messages, on every database. */
@ParameterizedClass
@EachDatabase
class InboxBodyTest {
  private final ProcessingFixture fixture;

  InboxBodyTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void hashKeepsNoBodyOnAnyPath() {
    fixture.setInboxBody(InboxBody.HASH);
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2));
    fixture.process(unsequenced("B", "x"));
    fixture.process(sequenced("C", 2));
    fixture.process(sequenced("C", 1));
    fixture.drain("C");
    fixture.setMessagesPerTransaction(2);
    fixture.applyTogether(List.of(sequenced("A", 3), sequenced("D", 1)));

    assertThat(fixture.query("select fate from inbox where body is null"))
        .hasSize(7)
        .containsOnly("applied");
    assertThat(fixture.query("select fate from inbox where body is not null")).isEmpty();
  }

  @Test
  void duplicatesAndConflictsAreDetectedByHash() {
    fixture.setInboxBody(InboxBody.HASH);
    fixture.process(sequenced("A", 1));

    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.process(sequenced("A", 1, "{\"other\":1}")))
        .isInstanceOf(Outcome.Parked.class);
    assertThat(contradicted("A")).isEmpty();
  }

  @Test
  void originalBodyOfAConflictIsReadableIfStored() {
    fixture.process(sequenced("A", 1, "{\"first\":1}"));
    fixture.process(sequenced("A", 1, "{\"other\":1}"));

    assertThat(contradicted("A")).contains("{\"first\":1}");
  }

  private Optional<String> contradicted(String group) {
    return new GroupReport(fixture.database().reading())
        .show(key(group))
        .orElseThrow()
        .contradicted()
        .orElseThrow()
        .text();
  }
}
