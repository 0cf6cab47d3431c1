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
class RelayLeaseIT {
  @AutoClose private final TestOutbox outbox;
  private final RelayLease first = lease("first");
  private final RelayLease second = lease("second");

  RelayLeaseIT(DatabaseProduct product) {
    outbox = new TestOutbox(product);
  }

  @Test
  void oneRelayIsActiveAndAnotherTakesOverWhenItIsSilent() {
    assertThat(take(first)).isEqualTo(new RelayLease.Held(1));
    assertThat(take(second)).isEqualTo(new RelayLease.HeldByAnother());
    assertThat(take(first)).isEqualTo(new RelayLease.Held(1));
    outbox.execute("update outbox_relay set held_until = current_timestamp");
    assertThat(take(second)).isEqualTo(new RelayLease.Held(2));
    assertThat(take(first)).isEqualTo(new RelayLease.HeldByAnother());
    outbox.jdbi().useHandle(handle -> second.release(handle, 2));
    assertThat(take(first)).isEqualTo(new RelayLease.Held(3));
  }

  @Test
  void standbyRelayDoesNotLockTheActiveRelaysLease() {
    take(first);
    try (Handle looking = outbox.elsewhere().open()) {
      looking.begin();
      assertThat(second.acquire(looking)).isEqualTo(new RelayLease.HeldByAnother());

      assertThat(take(first)).isEqualTo(new RelayLease.Held(1));
      looking.rollback();
    }
  }

  @Test
  void leaseLockedByAnotherTransactionIsNotLostYet() {
    take(first);
    try (Handle frozen = outbox.elsewhere().open()) {
      frozen.begin();
      assertThat(first.acquire(frozen)).isEqualTo(new RelayLease.Held(1));

      assertThat(take(first)).isEqualTo(new RelayLease.Locked());
      assertThat(take(second)).isEqualTo(new RelayLease.HeldByAnother());
      frozen.rollback();
    }
    assertThat(take(first)).isEqualTo(new RelayLease.Held(1));
  }

  @Test
  void leaseIsLostOnceTheTakeoverCommits() {
    take(first);
    outbox.execute("update outbox_relay set held_until = current_timestamp");
    try (Handle taking = outbox.elsewhere().open()) {
      taking.begin();
      assertThat(second.acquire(taking)).isEqualTo(new RelayLease.Held(2));

      assertThat(take(first)).isEqualTo(new RelayLease.Locked());
      taking.commit();
    }
    assertThat(take(first)).isEqualTo(new RelayLease.HeldByAnother());
  }

  @Test
  void onlyOneOfManyConcurrentTakeoversSucceeds() throws Exception {
    List<Callable<RelayLease.Result>> takers =
        IntStream.range(0, 8)
            .<Callable<RelayLease.Result>>mapToObj(number -> () -> take(lease("holder-" + number)))
            .toList();
    ExecutorService threads = Executors.newFixedThreadPool(8);
    int winners = 0;
    try {
      for (Future<RelayLease.Result> taken : threads.invokeAll(takers)) {
        winners += taken.get() instanceof RelayLease.Held ? 1 : 0;
      }
    } finally {
      threads.shutdownNow();
    }
    assertThat(winners).isEqualTo(1);
  }

  @Test
  void relayThatChoosesOtherQueuesIsRefusedUntilTheRowIsDeleted() {
    RelayLease orderly = new RelayLease(TOPIC, "third", QueueSelector.ORDERLY, Duration.ofHours(1));
    take(first);
    assertThatThrownBy(() -> take(orderly)).hasMessageContaining("delete from outbox_relay");

    outbox.execute("delete from outbox_relay");
    assertThat(take(orderly)).isEqualTo(new RelayLease.Held(1));
    outbox.jdbi().useHandle(handle -> orderly.release(handle, 1));

    assertThatThrownBy(() -> take(first)).hasMessageContaining("as syncSendOrderly does");
  }

  private static RelayLease lease(String holder) {
    return new RelayLease(TOPIC, holder, QueueSelector.PROXY, Duration.ofHours(1));
  }

  private RelayLease.Result take(RelayLease lease) {
    return outbox.jdbi().<RelayLease.Result, RuntimeException>withHandle(lease::acquire);
  }
}
