package dev.lanekeeper.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.Claims.Kind;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.params.ParameterizedTest;

/** Today's claims and those of version 0.3.0 exclude each other. */
class ClaimsTest {
  private static final Claims CLAIMS = new Claims("shop", "new");

  /**
   * A claim as the earlier version has stored it.
   *
   * @param take that version's statement or condition for taking the claim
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
  void claimExcludesTheOtherVersionUntilItExpires(DatabaseProduct product) {
    assertThat(RELEASED).extracting(Released::kind).containsExactly(Kind.values());
    try (Database database = TestDatabases.create(product)) {
      RELEASED.forEach(claim -> database.jdbi().useHandle(handle -> alternate(handle, claim)));
    }
  }

  private static void alternate(Handle handle, Released claim) {
    String take = "update " + claim.table() + " set " + claim.take();
    handle.execute("insert into " + claim.table() + " " + claim.insert());
    assertThat(handle.execute(take)).isOne();

    setAge(handle, claim, claim.seconds() - 4);
    assertThat(CLAIMS.take(handle, claim.kind(), claim.key())).as(claim.table()).isFalse();
    setAge(handle, claim, claim.seconds() + 1);
    assertThat(CLAIMS.take(handle, claim.kind(), claim.key())).as(claim.table()).isTrue();

    assertThat(handle.execute(take)).as(claim.table()).isZero();
    assertThat(CLAIMS.take(handle, claim.kind(), claim.key()))
        .as("renewal in " + claim.table())
        .isEqualTo(claim.kind() != Kind.REWIND);
    setAge(handle, claim, claim.seconds() + 1);
    assertThat(handle.execute(take)).as(claim.table()).isOne();
  }

  private static void setAge(Handle handle, Released claim, int seconds) {
    handle.execute(
        "update %s set %s = current_timestamp - interval '%s' second"
            .formatted(claim.table(), claim.time(), seconds));
  }
}
