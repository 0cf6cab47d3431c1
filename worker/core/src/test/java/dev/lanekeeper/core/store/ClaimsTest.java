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

class ClaimsTest {
  private static final Claims FIRST = new Claims("shop", "first");
  private static final Claims SECOND = new Claims("shop", "second");

  /** Where a kind of claim is stored, and for how many seconds it lasts. */
  private record Claim(Kind kind, List<?> key, String table, String time, int seconds) {}

  private static final List<Claim> CLAIMS =
      List.of(
          new Claim(Kind.DEFERRED_GROUP, List.of("t", "g"), "deferred_claim", "renewed_at", 10),
          new Claim(Kind.UNORDERED_QUEUE, List.of("t", "b", 3), "queue_position", "claimed_at", 5),
          new Claim(Kind.PURGE, List.of(), "purge_turn", "taken_at", 60),
          new Claim(Kind.REWIND, List.of("t"), "commit_loss", "claimed_at", 15));

  @ParameterizedTest
  @EachDatabase
  void claimExcludesAnotherOwnerUntilItExpires(DatabaseProduct product) {
    assertThat(CLAIMS).extracting(Claim::kind).containsExactly(Kind.values());
    try (Database database = TestDatabases.create(product);
        Handle handle = database.jdbi().open()) {
      FIRST.add(handle, Kind.DEFERRED_GROUP, List.of(List.of("t", "g")));
      FIRST.add(handle, Kind.PURGE, List.of(List.of()));
      handle.execute(
          "insert into queue_position (consumer_group, topic, broker, queue, next_offset)"
              + " values ('shop', 't', 'b', 3, 0)");
      handle.execute(
          "insert into commit_loss (consumer_group, topic, evidence, detected_at, reset_to)"
              + " values ('shop', 't', '', current_timestamp, current_timestamp)");

      CLAIMS.forEach(claim -> passToSecondOwner(handle, claim));
    }
  }

  private static void passToSecondOwner(Handle handle, Claim claim) {
    assertThat(FIRST.take(handle, claim.kind(), claim.key())).as(claim.table()).isTrue();

    setAge(handle, claim, claim.seconds() - 4);
    assertThat(SECOND.take(handle, claim.kind(), claim.key())).as(claim.table()).isFalse();
    setAge(handle, claim, claim.seconds() + 1);
    assertThat(SECOND.take(handle, claim.kind(), claim.key())).as(claim.table()).isTrue();

    assertThat(FIRST.take(handle, claim.kind(), claim.key())).as(claim.table()).isFalse();
    assertThat(SECOND.take(handle, claim.kind(), claim.key()))
        .as("renewal in " + claim.table())
        .isEqualTo(claim.kind() != Kind.REWIND);
  }

  private static void setAge(Handle handle, Claim claim, int seconds) {
    handle.execute(
        "update %s set %s = current_timestamp - interval '%s' second"
            .formatted(claim.table(), claim.time(), seconds));
  }
}
