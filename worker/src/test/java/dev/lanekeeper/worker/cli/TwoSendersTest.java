package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.RecordedStream.rules;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Payments and shipping answer on one topic, and each counts an order's events from 1. */
@ParameterizedClass
@EachDatabase
class TwoSendersTest {
  private static final String NONE = "--sequence-rule none";

  @AutoClose private final ProcessingFixture fixture;
  private final List<String> redriven = new ArrayList<>();
  private long sentMillis;

  TwoSendersTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @Test
  void explanationNamesTheSecondSenderBeforeSkipping() {
    deliver("pay-1", "ship-1");

    assertThat(run("groups explain A"))
        .containsSubsequence(
            "second sender", NONE, "groups redrive", "drops an event", "groups skip-head");
  }

  @Test
  void explanationNamesTheSecondSenderIfNeitherEventWasApplied() {
    fixture.handlerFails();
    deliver("pay-1", "ship-1");

    assertThat(run("groups explain A")).containsSubsequence("second sender", "groups accept-head");
  }

  @Test
  void oneRedriveAppliesTheEventsInTheOrderOfArrivalOnlyWithoutNumbers() {
    deliver("pay-1", "ship-1", "pay-2", "pay-3", "ship-2");
    run("groups redrive --all-parked");
    assertThat(redriven).isEmpty();

    run("groups redrive --all-parked " + NONE);

    assertThat(redriven).containsExactly("ship-1", "pay-2", "pay-3", "ship-2");
    assertThat(fixture.query("select state from message_group")).containsExactly("open");
  }

  @Test
  void eventThatArrivesBeforeTheRedriveKeepsTheOrder() {
    deliver("pay-1", "ship-1", "pay-2", "pay-3", "ship-2");
    fixture.uses(rules(NONE));
    deliver("ship-3", "ship-1");

    fixture.redrive("A");

    assertThat(fixture.effects("A"))
        .containsExactly("pay-1", "ship-1", "pay-2", "pay-3", "ship-2", "ship-3");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eventsOfOneSenderKeepTheOrderOfTheirNumbers(boolean anotherArrives) {
    fixture.handlerFails();
    deliver("pay-1", "pay-3", "pay-2");
    fixture.uses(rules(NONE));
    if (anotherArrives) {
      deliver("pay-4");
    }

    run("groups redrive --all-parked " + NONE);

    assertThat(redriven).startsWith("pay-1", "pay-2", "pay-3");
  }

  @Test
  void eventsKeepTheOrderOfArrivalIfNeitherSendersFirstWasApplied() {
    fixture.handlerFails();
    deliver("pay-1", "pay-2", "ship-1");

    run("groups redrive --all-parked " + NONE);

    assertThat(redriven).containsExactly("pay-1", "pay-2", "ship-1");
  }

  @Test
  void oneIdWithTwoContentsStaysAConflict() {
    deliver("pay-1");
    fixture.process(event("pay-1", "{\"other\":true}"));

    run("groups redrive --all-parked " + NONE);

    assertThat(redriven).isEmpty();
    assertThat(run("groups explain A")).contains("conflicts with").doesNotContain("second sender");
  }

  @Test
  void explanationNamesARestoreThatRepeatsAnIdWithAnotherBody() {
    deliver("pay-1");
    fixture.process(Messages.with(Messages.sequenced("A", 2, "{}"), "CE_id", "pay-1"));
    deliver("pay-3");

    assertThat(run("groups explain A")).contains("restored", "#a-sender-was-restored");

    run("groups skip-head A --reason=restore");
    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();
    assertThat(run("groups skip-head A --reason=restore")).contains("missing sequence 2");
    fixture.drain("A");
    assertThat(fixture.effects("A")).containsExactly("pay-1", "pay-3");
  }

  private void deliver(String... ids) {
    for (String id : ids) {
      fixture.processWithRetries(event(id, "\"" + id + "\""));
    }
  }

  private RawMessage event(String id, String body) {
    int number = Integer.parseInt(id.substring(id.indexOf('-') + 1));
    return Messages.sentTo(
        "a/0", ++sentMillis, Messages.with(Messages.sequenced("A", number, body), "CE_id", id));
  }

  private String run(String command) {
    return CommandRun.of(
            fixture,
            (message, _) -> {
              redriven.add(message.dedupKey().id());
              return Optional.empty();
            },
            command.split(" "))
        .out();
  }
}
