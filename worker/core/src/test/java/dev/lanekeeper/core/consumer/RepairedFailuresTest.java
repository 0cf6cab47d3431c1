package dev.lanekeeper.core.consumer;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.FailureRun;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.MessageLease;
import dev.lanekeeper.core.process.Processing;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerState;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Another worker continues the groups that have failed in this one. */
@ParameterizedClass
@EachDatabase
class RepairedFailuresTest {
  private static final List<String> GROUPS =
      IntStream.range(0, FailureRun.MIN_GROUPS).mapToObj(i -> "G" + i).toList();

  @AutoClose private final ProcessingFixture fixture;
  private final DatabaseProduct product;
  private final FailureRun run;
  private final Processing other;
  private long now;

  RepairedFailuresTest(DatabaseProduct product) {
    this.product = product;
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    run = fixture.processing().failureRun();
    other = fixture.newProcess();
  }

  @Test
  void failingEndsWithTheLastParkedGroup() {
    parkAll(fixture);
    GROUPS.stream().skip(1).forEach(this::redriveElsewhere);
    assertThat(isStillFailing(run)).isTrue();

    redriveElsewhere("G0");

    assertThat(isStillFailing(run)).isFalse();
    assertThat(run.isSuspect()).isTrue();
  }

  @Test
  void failingEndsWithTheLastRetriedMessage() {
    fixture.handlerFails();
    GROUPS.forEach(group -> fixture.process(sequenced(group, 1)));
    beginFailing(run);
    GROUPS.stream().skip(1).forEach(this::applyElsewhere);
    assertThat(isStillFailing(run)).isTrue();

    applyElsewhere("G0");

    assertThat(isStillFailing(run)).isFalse();
  }

  @Test
  void pausedGroupIsNotFailingButAResumedOneIs() {
    parkAll(fixture);
    fixture.execute("update message_group set state = 'waiting'");
    assertThat(isStillFailing(run)).isTrue();

    fixture.execute("update message_group set state = 'paused'");

    assertThat(isStillFailing(run)).isFalse();
  }

  @Test
  void workerThatMakesDeadLettersIsFailingUntilTheyAreClosed() {
    try (var skipping = new ProcessingFixture(product, OnExhausted.SKIP, FirstSequence.ONE)) {
      parkAll(skipping);
      assertThat(isStillFailing(skipping.processing().failureRun())).isTrue();

      skipping.execute("delete from held_message");

      assertThat(isStillFailing(skipping.processing().failureRun())).isFalse();
    }
  }

  @Test
  void nextFailureWithoutASuccessMakesTheWorkerFailingAgain() {
    parkAll(fixture);
    GROUPS.forEach(this::redriveElsewhere);
    assertThat(isStillFailing(run)).isFalse();

    fixture.handlerFails();
    fixture.process(sequenced("next", 1));

    assertThat(isStillFailing(run)).isTrue();
  }

  @Test
  void workerThatFailsAgainStaysFailingWhileAnotherOneAppliesItsMessages() {
    parkAll(fixture);
    GROUPS.forEach(this::redriveElsewhere);
    assertThat(isStillFailing(run)).isFalse();
    fixture.handlerFails();
    fixture.process(sequenced("next", 1));

    applyElsewhere("next");

    assertThat(isStillFailing(run)).isTrue();
  }

  @Test
  void successLetsTheNextRunEndByARepairAgain() {
    parkAll(fixture);
    GROUPS.forEach(this::redriveElsewhere);
    assertThat(isStillFailing(run)).isFalse();
    fixture.process(sequenced("healthy", 1));
    fixture.handlerFails();
    GROUPS.forEach(group -> fixture.process(sequenced(group, 2)));
    beginFailing(run);
    assertThat(isStillFailing(run)).isTrue();

    fixture.execute("update message_group set state = 'paused'");

    assertThat(isStillFailing(run)).isFalse();
  }

  @Test
  void longStandbyEndsHalfAMinuteAfterTheRepair() {
    Gate gate = new Gate();
    var peer = new WorkerRow.Identity("tests", "test", "host", 1, "1.0", "simple", List.of());
    var healthy =
        new WorkerRow(
            peer, WorkerState.RECEIVING, 0, Instant.EPOCH, Instant.EPOCH, true, Optional.empty());
    Standby standby = new Standby(run, () -> List.of(healthy), gate, () -> now);
    parkAll(fixture);
    for (int trial = 1; trial <= 6; trial++) {
      runAfter(Duration.ofHours(1), standby);
      fixture.process(sequenced("trial" + trial, 1));
      standby.run();
    }
    runAfter(Duration.ofMinutes(2), standby);
    fixture.execute("update message_group set state = 'paused'");
    assertThat(isStillFailing(run)).isFalse();
    standby.run();

    runAfter(Duration.ofSeconds(29), standby);
    assertThat(gate.has(Hindrance.STANDBY)).isTrue();
    runAfter(Duration.ofSeconds(1), standby);
    assertThat(gate.has(Hindrance.STANDBY)).isFalse();
  }

  private void runAfter(Duration time, Standby standby) {
    now += time.toNanos();
    standby.run();
  }

  private static void parkAll(ProcessingFixture worker) {
    worker.handlerDoes((_, _) -> {
      throw new RejectedMessageException("wrong token");
    });
    GROUPS.forEach(group -> worker.process(sequenced(group, 1)));
    beginFailing(worker.processing().failureRun());
  }

  private static void beginFailing(FailureRun failures) {
    failures.evaluate(0, false);
    failures.evaluate(FailureRun.GRACE_PERIOD.toNanos(), false);
  }

  private static boolean isStillFailing(FailureRun failures) {
    failures.checkRepair();
    failures.checkRepair();
    return failures.isFailing();
  }

  private void redriveElsewhere(String group) {
    fixture.handlerSucceeds();
    other.redrives().redriveNext(ProcessingFixture.key(group), "test", HandlerSlot.NONE);
    assertThat(fixture.effects(group)).containsExactly("1");
  }

  private void applyElsewhere(String group) {
    fixture.handlerSucceeds();
    Envelope message =
        Envelope.of(
            ProcessingFixture.key(group),
            sequenced(group, 1),
            MessageLease.unlimited(),
            /* isSuspect= */ false);
    other.processor().process(List.of(message), HandlerSlot.NONE);
    assertThat(fixture.effects(group)).containsExactly("1");
  }
}
