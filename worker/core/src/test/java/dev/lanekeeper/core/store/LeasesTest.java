package dev.lanekeeper.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.Leases.Kind;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.params.ParameterizedTest;

/** Today's leases and those of version 0.3.0 exclude each other. */
class LeasesTest {
  private static final Leases LEASES = new Leases("shop", "new");

  /**
   * A lease as the earlier version has stored it.
   *
   * @param take that version's statement or condition for taking the lease
   */
  private record Released(
      Kind kind, List<?> key, String table, String time, int seconds, String insert, String take) {}

  private static final List<Released> RELEASED =
      List.of(
          new Released(
              Kind.DEFERRED_GROUP,
              List.of("t", "g"),
              "deferred_claim",
              "renewed_at",
              10,
              "(consumer_group, topic, message_group, owner, renewed_at) values ('shop', 't', 'g', 'old', current_timestamp)",
              "owner = 'old', renewed_at = current_timestamp where owner = 'old' or renewed_at < current_timestamp - interval '10' second"),
          new Released(
              Kind.UNORDERED_QUEUE,
              List.of("t", "b", 3),
              "queue_position",
              "claimed_at",
              5,
              "(consumer_group, topic, broker, queue, next_offset) values ('shop', 't', 'b', 3, 0)",
              "claimed_by = 'old', claimed_at = current_timestamp where claimed_by is null or claimed_by = 'old' or claimed_at < current_timestamp - interval '5' second"),
          new Released(
              Kind.PURGE,
              List.of(),
              "purge_turn",
              "taken_at",
              60,
              "(consumer_group, holder, taken_at) values ('shop', 'old', current_timestamp)",
              "holder = 'old', taken_at = current_timestamp where holder = 'old' or taken_at < current_timestamp - interval '60' second"),
          new Released(
              Kind.REWIND,
              List.of("t"),
              "commit_loss",
              "claimed_at",
              15,
              "(consumer_group, topic, cause, evidence, detected_at, reset_to) values ('shop', 't', 'restore', '', current_timestamp, current_timestamp)",
              "claimed_at = current_timestamp where claimed_at is null or claimed_at < current_timestamp - interval '15' second"));

  @ParameterizedTest
  @EachDatabase
  void leaseExcludesTheOtherVersionUntilItExpires(DatabaseProduct product) {
    assertThat(RELEASED).extracting(Released::kind).containsExactly(Kind.values());
    try (Database database = TestDatabases.create(product)) {
      RELEASED.forEach(lease -> database.jdbi().useHandle(handle -> alternate(handle, lease)));
    }
  }

  private static void alternate(Handle handle, Released lease) {
    String take = "update " + lease.table() + " set " + lease.take();
    handle.execute("insert into " + lease.table() + " " + lease.insert());
    assertThat(handle.execute(take)).isOne();

    setAge(handle, lease, lease.seconds() - 4);
    assertThat(LEASES.take(handle, lease.kind(), lease.key())).as(lease.table()).isFalse();
    setAge(handle, lease, lease.seconds() + 1);
    assertThat(LEASES.take(handle, lease.kind(), lease.key())).as(lease.table()).isTrue();

    assertThat(handle.execute(take)).as(lease.table()).isZero();
    assertThat(LEASES.take(handle, lease.kind(), lease.key()))
        .as("renewal in " + lease.table())
        .isEqualTo(lease.kind() != Kind.REWIND);
    setAge(handle, lease, lease.seconds() + 1);
    assertThat(handle.execute(take)).as(lease.table()).isOne();
  }

  private static void setAge(Handle handle, Released lease, int seconds) {
    handle.execute(
        "update %s set %s = current_timestamp - interval '%s' second"
            .formatted(lease.table(), lease.time(), seconds));
  }
}
