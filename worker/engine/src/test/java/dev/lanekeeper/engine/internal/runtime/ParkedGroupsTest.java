package dev.lanekeeper.engine.internal.runtime;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.ParkedGroupDetails;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.params.ParameterizedTest;

class ParkedGroupsTest {
  @ParameterizedTest
  @EachDatabase
  void groupsOfAnEarlierTopicDoNotUseUpTheLimit(DatabaseProduct product) {
    try (ProcessingFixture fixture =
        new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE)) {
      fixture.handlerFails();
      fixture.processWithRetries(Messages.inTopic("earlier", unsequenced("A", "1")));
      fixture.processWithRetries(unsequenced("B", "1"));
      ParkedGroups parked = new ParkedGroups("tests", "test", Spelling.COMMAND_LINE);

      try (Handle handle = fixture.database().reading().open()) {
        assertThat(parked.oldest(handle, 1)).map(ParkedGroupDetails::name).containsExactly("B");
      }
    }
  }
}
