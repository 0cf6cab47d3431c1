package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.blocked.RedriveSchedule;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Which parked groups continue without an operator once a bad release is rolled back. */
class RecoverableGroupsTest {
  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  @Test
  void groupRecoversUnlessItsMessageIsAtFault() {
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("failed", 1));
    fixture.process(with(sequenced("undecodable", 1), "sequence", "x"));
    handlerRejects();
    fixture.process(sequenced("rejected", 1));

    assertThat(recoverableGroups()).containsExactly("failed");
  }

  @Test
  void onlyADeliberateRejectionInARedriveEndsTheRecovery() {
    fixture.handlerDoes((message, _) -> Optional.of(message.json().text("/misspelled")));
    fixture.process(sequenced("A", 1));
    assertThat(recoverableGroups()).containsExactly("A");
    fixture.redrive("A");
    assertThat(recoverableGroups()).containsExactly("A");

    handlerRejects();
    fixture.redrive("A");

    assertThat(recoverableGroups()).isEmpty();
  }

  private void handlerRejects() {
    fixture.handlerDoes((_, _) -> {
      throw new RejectedMessageException("no");
    });
  }

  private List<String> recoverableGroups() {
    fixture.processing().failureRun().evaluate(0, /* hasMarkedGroups= */ true);
    List<BlockedGroup> groups =
        fixture
            .database()
            .jdbi()
            .withHandle(handle ->
                new RedriveSchedule()
                    .recoverable(
                        handle, ProcessingFixture.CONSUMER_GROUP, RedriveSchedule.MAX_RECOVERIES));
    return groups.stream().map(group -> group.key().name()).toList();
  }
}
