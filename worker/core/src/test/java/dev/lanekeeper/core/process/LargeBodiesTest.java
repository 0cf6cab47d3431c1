package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static dev.lanekeeper.testing.ProcessingFixture.MAX_ATTEMPTS;
import static dev.lanekeeper.testing.ProcessingFixture.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.broker.CompressedBodies;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.BodyLimits;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.inbox.DecodingAttempts;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** A body above the limit, or one that has crashed workers, is stored and can be redriven. */
@ParameterizedClass
@EachDatabase
class LargeBodiesTest {
  private static final String LARGE = '"' + "x".repeat(100) + '"';

  private final DatabaseProduct product;
  private final List<String> bodies = new CopyOnWriteArrayList<>();
  @AutoClose private final ProcessingFixture fixture;

  LargeBodiesTest(DatabaseProduct product) {
    this.product = product;
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    fixture.setMaxBodyBytes(LARGE.length() - 1L);
    fixture.handlerDoes((message, _) -> {
      bodies.add(new String(message.body(), UTF_8));
      return Optional.empty();
    });
  }

  @Test
  void groupStaysParkedWithTheReasonWhileTheBodyExceedsTheLimit() {
    assertThat(deliver(fixture, sequenced("A", 1, LARGE))).isInstanceOf(Outcome.Parked.class);

    assertThat(fixture.redrive("A")).singleElement().isInstanceOf(Outcome.Parked.class);
    assertThat(fixture.query("select last_error from held_message"))
        .singleElement()
        .asString()
        .contains("larger than --max-body-mib");
    assertThat(bodies).isEmpty();
  }

  @Test
  void redriveWithAHigherLimitAppliesTheOriginalBodiesInOrder() {
    List.of(sequenced("A", 1, LARGE), sequenced("A", 2, "2"), sequenced("A", 3, LARGE))
        .forEach(message -> deliver(fixture, message));
    fixture.setMaxBodyBytes(LARGE.length());

    fixture.redrive("A");

    assertThat(fixture.effects("A")).containsExactly("1", "2", "3");
    assertThat(bodies).containsExactly(LARGE, "2", LARGE);
  }

  @Test
  void replacedBodyIsApplied() {
    deliver(fixture, sequenced("A", 1, LARGE));
    fixture
        .database()
        .jdbi()
        .useHandle(
            handle -> handle.execute("update held_message set body = ?", "7".getBytes(UTF_8)));

    fixture.redrive("A");

    assertThat(bodies).containsExactly("7");
  }

  @Test
  void deadLetterIsReplayedWithAHigherLimit() throws Exception {
    try (ProcessingFixture skipping =
        new ProcessingFixture(product, OnExhausted.SKIP, FirstSequence.ONE)) {
      skipping.setMaxBodyBytes(1);
      deliver(skipping, sequenced("A", 1, LARGE));
      HeldRow letter =
          skipping
              .database()
              .jdbi()
              .withHandle(handle ->
                  handle
                      .select("select * from held_message")
                      .map((row, _) -> HeldRow.read(row))
                      .one());
      skipping.setMaxBodyBytes(LARGE.length());

      assertThat(
              skipping.processing().redrives().replay(key("A"), letter, HandlerSlot.NONE, _ -> {}))
          .isTrue();
      assertThat(skipping.effects("A")).containsExactly("1");
    }
  }

  @Test
  void bodyIsWithheldAfterItsLastUnfinishedAttempt() {
    fixture.setMaxBodyBytes(Long.MAX_VALUE);
    RawMessage message = sequenced("A", 1).withBody(new byte[(int) BodyLimits.harmless() + 1]);
    LargeBodies largeBodies = fixture.processing().largeBodies();

    crashWhileDecoding(message, MAX_ATTEMPTS);
    assertThat(largeBodies.admit(message)).isSameAs(message);
    assertThat(fixture.query("select event_id from attempt")).isEmpty();

    crashWhileDecoding(message, MAX_ATTEMPTS + 1);
    assertThat(deliver(fixture, message)).isInstanceOf(Outcome.Parked.class);

    crashWhileDecoding(message, 1);
    assertThat(fixture.redrive("A")).singleElement().isInstanceOf(Outcome.Parked.class);
    assertThat(fixture.query("select properties from held_message"))
        .singleElement()
        .asString()
        .contains(CompressedBodies.EXHAUSTS_HEAP);
  }

  @Test
  void producersPropertyDoesNotPassForARestoredBody() {
    byte[] compressed = CompressedBodies.compress(LARGE.getBytes(UTF_8));
    deliver(
        fixture, sequenced("A", 1).withBody(compressed, Optional.of(CompressedBodies.RESTORED)));

    assertThat(fixture.redrive("A")).singleElement().isInstanceOf(Outcome.Parked.class);
    assertThat(bodies).isEmpty();
  }

  @Test
  void bodyThatHasCrashedAWorkerWaitsForTheRunningSuspect() {
    SuspectSlot slot = new SuspectSlot(() -> 0);
    fixture.setMaxBodyBytes(Long.MAX_VALUE);
    fixture.uses(slot);
    RawMessage message = sequenced("A", 1).withBody(new byte[(int) BodyLimits.harmless() + 1]);
    crashWhileDecoding(message, 1);
    slot.enter("another suspect");

    Thread receiver =
        Thread.ofPlatform().start(() -> fixture.processing().largeBodies().admit(message));

    await().until(() -> receiver.getState() == Thread.State.TIMED_WAITING);
    assertThat(fixture.query("select started from attempt")).containsExactly("1");
    slot.leave("another suspect");
    await().until(() -> !receiver.isAlive());
    assertThat(fixture.query("select started from attempt")).isEmpty();
  }

  private void crashWhileDecoding(RawMessage message, int times) {
    for (int i = 0; i < times; i++) {
      fixture
          .database()
          .jdbi()
          .useHandle(new DecodingAttempts(CONSUMER_GROUP, message.messageId())::start);
    }
  }

  private static Outcome deliver(ProcessingFixture worker, RawMessage message) {
    return worker.process(worker.processing().largeBodies().admit(message));
  }
}
