package dev.lanekeeper.engine.internal.operate.request;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Tests redriving many groups with one request, on every database. */
@ParameterizedClass
@EachDatabase
class BulkRedriveTest {
  private static final Operator OPERATOR = new Operator("ada", "the currency is known now");

  private static final String ID = "request-1";

  private final ProcessingFixture fixture;
  private final RequestClient client;
  private final Requests requests;
  private final List<ItemResult> results = new ArrayList<>();
  private List<RequestItem> selected = List.of();

  BulkRedriveTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    client = TestRequests.localClient(fixture);
    requests = new Requests(fixture.database(), CONSUMER_GROUP);
  }

  @BeforeEach
  void park() {
    handlerRejects("A", "B", "C", "D", "later");
    for (String group : List.of("A", "B", "C", "D")) {
      fixture.process(sequenced(group, 1));
      fixture.process(sequenced(group, 2));
    }
    fixture.handlerSucceeds();
    selected =
        new BlockedGroups(fixture.database().reading())
            .parked(CONSUMER_GROUP, "test", Optional.empty(), Optional.empty()).stream()
                .map(RequestItem::of)
                .toList();
  }

  @AfterEach
  void close() {
    client.close();
    fixture.close();
  }

  @Test
  void failedGroupIsReportedAndDoesNotStopOthers() throws InterruptedException {

    handlerRejects("B");

    RequestProgress end = redrive(Optional.of(1));

    assertThat(end.state()).isEqualTo(RequestProgress.State.DONE);
    assertThat(end.processed()).isEqualTo(6);
    assertThat(requests.failures(ID, 10))
        .containsExactly(
            new ItemResult(
                selected.get(1), ItemOutcome.failed("B has no currency"), 0, 2, GroupState.PARKED));
    assertThat(parked()).containsExactly("B");
  }

  @Test
  void remainingGroupsAreNotStartedAfterACanaryFails() throws InterruptedException {

    handlerRejects("A");

    assertThat(redrive(Optional.of(2)).state()).isEqualTo(RequestProgress.State.CANARY_FAILED);
    assertThat(parked()).containsExactly("A", "C", "D");
  }

  @Test
  void onlyGroupsUnchangedSinceTheirSelectionAreRedriven() throws InterruptedException {

    handlerRejects("A", "later");
    fixture.process(sequenced("later", 1));
    fixture.redrive("A");
    fixture.handlerSucceeds();
    fixture.redrive("B");

    redrive(Optional.empty());

    assertThat(results)
        .extracting(done ->
            done.item().group().name()
                + " "
                + (done.outcome().isDone() ? "open" : done.outcome().detail()))
        .containsExactly("A " + BlockedGroup.CHANGED_SINCE_SELECTION, "B open", "C open", "D open");
    assertThat(parked()).containsExactly("A", "later");
  }

  @Test
  void stopLetsTheCurrentMessageEnd() throws InterruptedException {

    fixture.handlerDoes((message, _) -> {
      if (message.messageGroup().equals("B")) {
        assertThat(requests.find(ID).orElseThrow().processed()).isEqualTo(2);
        assertThat(requests.find(ID).orElseThrow().state())
            .isEqualTo(RequestProgress.State.STARTED);
        client.stop(ID);
      }
      return Optional.empty();
    });

    RequestProgress end = redrive(Optional.empty());

    assertThat(end.state()).isEqualTo(RequestProgress.State.STOPPED);
    assertThat(end.processed()).isEqualTo(3);
    assertThat(requests.failures(ID, 10)).isEmpty();
    assertThat(requests.unfinished(ID)).isEqualTo(selected.subList(1, 4));
    assertThat(parked()).containsExactly("B", "C", "D");
  }

  @Test
  void nothingMoreIsTriedWhenAServiceIsDown() throws InterruptedException {

    fixture.handlerDoes((_, _) -> {
      throw new EnvironmentException("the billing service refuses connections");
    });

    RequestProgress end = redrive(Optional.empty());

    assertThat(end.state()).isEqualTo(RequestProgress.State.UNAVAILABLE);
    assertThat(results).hasSize(1);
    assertThat(results.get(0).outcome().detail()).contains("billing service");
  }

  @Test
  void localRequestEndsWithItsProcessAndIsDeletedAfterAWeek() throws InterruptedException {
    RequestRows rows = new RequestRows(CONSUMER_GROUP);
    fixture
        .database()
        .jdbi()
        .useTransaction(handle -> {
          rows.insert(
              handle,
              new Request("old", Request.Kind.REDRIVE, OPERATOR, Request.Limits.NONE),
              selected);
          rows.claim(handle, "old", "command", true);
          String longAgo = "timestamp '2020-01-01 00:00:00'";
          handle.execute(
              "update operator_request set leased_until = "
                  + longAgo
                  + ", created_at = "
                  + longAgo);
          assertThat(rows.claim(handle, "old", "worker", false)).isFalse();
        });
    assertThat(requests.open()).isEmpty();
    assertThat(requests.find("old").orElseThrow().state())
        .isEqualTo(RequestProgress.State.ABANDONED);

    redrive(Optional.empty());

    assertThat(fixture.query("select distinct request_id from request_item")).containsExactly(ID);
  }

  private RequestProgress redrive(Optional<Integer> canaries) throws InterruptedException {
    return client
        .submit(
            new Request(
                ID, Request.Kind.REDRIVE, OPERATOR, new Request.Limits(canaries, Optional.of(1e6))),
            selected)
        .await(results::add);
  }

  private void handlerRejects(String... groups) {
    fixture.handlerDoes((message, _) -> {
      if (List.of(groups).contains(message.messageGroup())) {
        throw new RejectedMessageException(message.messageGroup() + " has no currency");
      }
      return Optional.empty();
    });
  }

  private List<String> parked() {
    return fixture.query("select name from message_group where state = 'parked' order by name");
  }
}
