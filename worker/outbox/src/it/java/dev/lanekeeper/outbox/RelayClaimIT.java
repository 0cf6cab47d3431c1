package dev.lanekeeper.outbox;

import static dev.lanekeeper.outbox.TestOutbox.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.send.QueueSelector;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** One relay at a time, on every database. */
@ParameterizedClass
@EnumSource(DatabaseProduct.class)
@Timeout(120)
class RelayClaimIT {
  @AutoClose private final TestOutbox outbox;
  private final RelayClaim first = claim("first");
  private final RelayClaim second = claim("second");

  RelayClaimIT(DatabaseProduct product) {
    outbox = new TestOutbox(product);
  }

  @Test
  void oneRelayIsActiveAndAnotherTakesOverWhenItIsSilent() {
    assertThat(take(first)).isEqualTo(new RelayClaim.Held(1));
    assertThat(take(second)).isEqualTo(new RelayClaim.HeldByAnother());
    assertThat(take(first)).isEqualTo(new RelayClaim.Held(1));
    outbox.execute("update outbox_relay set held_until = current_timestamp");
    assertThat(take(second)).isEqualTo(new RelayClaim.Held(2));
    assertThat(take(first)).isEqualTo(new RelayClaim.HeldByAnother());
    outbox.jdbi().useHandle(handle -> second.release(handle, 2));
    assertThat(take(first)).isEqualTo(new RelayClaim.Held(3));
  }

  @Test
  void standbyRelayDoesNotLockTheActiveRelaysClaim() {
    take(first);
    try (Handle looking = outbox.elsewhere().open()) {
      looking.begin();
      assertThat(second.acquire(looking)).isEqualTo(new RelayClaim.HeldByAnother());

      assertThat(take(first)).isEqualTo(new RelayClaim.Held(1));
      looking.rollback();
    }
  }

  @Test
  void claimLockedByAnotherTransactionIsNotLostYet() {
    take(first);
    try (Handle frozen = outbox.elsewhere().open()) {
      frozen.begin();
      assertThat(first.acquire(frozen)).isEqualTo(new RelayClaim.Held(1));

      assertThat(take(first)).isEqualTo(new RelayClaim.Locked());
      assertThat(take(second)).isEqualTo(new RelayClaim.HeldByAnother());
      frozen.rollback();
    }
    assertThat(take(first)).isEqualTo(new RelayClaim.Held(1));
  }

  @Test
  void claimIsLostOnceTheTakeoverCommits() {
    take(first);
    outbox.execute("update outbox_relay set held_until = current_timestamp");
    try (Handle taking = outbox.elsewhere().open()) {
      taking.begin();
      assertThat(second.acquire(taking)).isEqualTo(new RelayClaim.Held(2));

      assertThat(take(first)).isEqualTo(new RelayClaim.Locked());
      taking.commit();
    }
    assertThat(take(first)).isEqualTo(new RelayClaim.HeldByAnother());
  }

  @Test
  void onlyOneOfManyConcurrentTakeoversSucceeds() throws Exception {
    List<Callable<RelayClaim.Result>> takers =
        IntStream.range(0, 8)
            .<Callable<RelayClaim.Result>>mapToObj(number -> () -> take(claim("holder-" + number)))
            .toList();
    ExecutorService threads = Executors.newFixedThreadPool(8);
    int winners = 0;
    try {
      for (Future<RelayClaim.Result> taken : threads.invokeAll(takers)) {
        winners += taken.get() instanceof RelayClaim.Held ? 1 : 0;
      }
    } finally {
      threads.shutdownNow();
    }
    assertThat(winners).isEqualTo(1);
  }

  @Test
  void relayThatChoosesOtherQueuesIsRefusedUntilTheRowIsDeleted() {
    RelayClaim orderly = new RelayClaim(TOPIC, "third", QueueSelector.ORDERLY, Duration.ofHours(1));
    take(first);
    assertThatThrownBy(() -> take(orderly)).hasMessageContaining("delete from outbox_relay");

    outbox.execute("delete from outbox_relay");
    assertThat(take(orderly)).isEqualTo(new RelayClaim.Held(1));
    outbox.jdbi().useHandle(handle -> orderly.release(handle, 1));

    assertThatThrownBy(() -> take(first)).hasMessageContaining("as syncSendOrderly does");
  }

  private static RelayClaim claim(String holder) {
    return new RelayClaim(TOPIC, holder, QueueSelector.PROXY, Duration.ofHours(1));
  }

  private RelayClaim.Result take(RelayClaim claim) {
    return outbox.jdbi().<RelayClaim.Result, RuntimeException>withHandle(claim::acquire);
  }
}
