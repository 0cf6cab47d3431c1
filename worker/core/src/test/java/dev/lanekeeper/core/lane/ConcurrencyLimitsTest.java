package dev.lanekeeper.core.lane;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.effect.EffectOutcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConcurrencyLimitsTest {

  private static final int GROUPS = 12;

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void callsToAnotherServiceNeedNeitherAConnectionNorTheirOwnQueue() throws Exception {
    CountDownLatch calling = new CountDownLatch(GROUPS);
    fixture.useEffectHandler(
        new EffectHandler() {
          @Override
          public Duration longestCall(Message message) {
            return LaneWorker.TIMEOUT;
          }

          @Override
          public Optional<String> call(Message message, IdempotencyKey key)
              throws InterruptedException {
            calling.countDown();
            calling.await();
            return Optional.empty();
          }
        },
        OnUnknownEffect.PARK);

    try (LaneWorker worker = new LaneWorker(fixture, GROUPS, 1, OptionalDouble.empty())) {
      for (int group = 0; group < GROUPS; group++) {
        worker.receive(unsequenced("group-" + group, "1"));
      }
      worker.awaitIdle();
    }

    assertThat(fixture.effectOutcomes()).hasSize(GROUPS).containsOnly(EffectOutcome.HAPPENED);
    assertThat(fixture.query("select fate from inbox")).hasSize(GROUPS).containsOnly("applied");
  }

  @Test
  void maxRateSpacesTheMessagesOfAllGroups() {
    try (LaneWorker worker = new LaneWorker(fixture, GROUPS, 1, OptionalDouble.of(10))) {
      long start = System.nanoTime();
      worker.submit(
          IntStream.range(0, GROUPS)
              .mapToObj(group -> unsequenced("group-" + group, "1"))
              .toArray(RawMessage[]::new));
      worker.awaitIdle();

      assertThat(Duration.ofNanos(System.nanoTime() - start))
          .isGreaterThan(Duration.ofMillis(100).multipliedBy(GROUPS - 1));
      assertThat(fixture.runs()).isEqualTo(GROUPS);
    }
  }
}
