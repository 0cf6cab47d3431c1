package dev.lanekeeper.worker.console;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.consumer.BrokerView;
import dev.lanekeeper.core.store.consumer.WaitReport;
import dev.lanekeeper.core.store.held.HeldStatus;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.ManyRows;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RetriedMessage;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The console shows why messages wait. */
class WaitingPagesTest {
  @AutoClose private final StuckShop shop = new StuckShop(DatabaseProduct.H2);
  private final ProcessingFixture fixture = shop.fixture();
  private final FormClient client = new FormClient(shop.url());

  @Test
  void errorOfARetriedMessageIsShownAsText() throws Exception {
    fixture.handlerDoes((_, _) -> {
      throw new EnvironmentException("answered 429: <b>slow down</b>");
    });
    RetriedMessage.deferred(fixture.processing(), "busy").fails(5);

    for (String page : List.of("group?topic=test&name=busy", "message?source=/test/busy&id=1")) {
      assertThat(client.get(page)).contains("answered 429: &lt;b&gt;slow down");
    }
  }

  @Test
  void failingGroupIsNoNormalWorkEvenAmongBusierOnes() throws Exception {
    for (int i = 0; i < 5; i++) {
      DeferredRows.add(fixture, unsequenced("hot" + i, "1"), unsequenced("hot" + i, "2"));
    }
    DeferredRows.add(fixture, unsequenced("refused", "1"));
    fixture.handlerDoes((_, _) -> {
      throw new EnvironmentException("answered 409: <b>closed</b>");
    });
    RetriedMessage.deferred(fixture.processing(), "refused").fails(5);

    assertThat(client.get(""))
        .containsSubsequence("Deferred messages", ">refused<", "answered 409: &lt;b&gt;closed")
        .doesNotContain("normal work", "Hot group");
  }

  @Test
  void lateMessagesAreNoNormalWork() throws Exception {
    fixture
        .database()
        .jdbi()
        .useHandle(handle ->
            handle.execute(
                "update deferred_message set received_at = current_timestamp - interval '6' minute"));

    assertThat(client.get(""))
        .contains("Messages are late", "group busy has waited")
        .containsPattern("Oldest unfinished message: 6 min.*, deferred, group busy")
        .doesNotContain("normal work");
  }

  @Test
  void unreadableBacklogIsUnknownAndHidesNoParkedGroup() throws Exception {
    var waits = new WaitReport(Optional.empty(), Optional.empty(), BrokerView.FAILING);
    shop.addWorker(ProcessingFixture.CONSUMER_GROUP, waits);

    assertThat(client.get(""))
        .containsPattern("<h1[^>]*>[^<]*parked")
        .contains("Backlog in the broker: unknown", "an older message may wait")
        .doesNotContain("--name-server");
  }

  @Test
  void heldMessagesComeBeforeOldDeadLetters() throws Exception {
    fixture.process(unsequenced("A", "applied"));
    new ManyRows(fixture.database()).inGroupA(100, HeldStatus.DEAD, Reason.REJECTED);
    fixture.handlerFails();
    fixture.processWithRetries(unsequenced("A", "head"));

    assertThat(client.get("group?topic=test&name=A"))
        .containsSubsequence("Held messages", "#head<", "#e1<", "The first 100 are shown");
  }
}
