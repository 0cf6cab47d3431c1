package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.ProcessingFixture.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pending releases of unused attempts are written even if one of them is blocked. */
class PendingWritesTest {
  private final PendingWrites pendingWrites = new PendingWrites();
  private final List<String> released = new ArrayList<>();

  @Test
  void lockedGroupDoesNotBlockOtherWrites() {
    pendingWrites.add(key("A"), failing("55P03"));
    pendingWrites.add(key("B"), () -> released.add("B"));
    pendingWrites.flush();

    assertThat(released).containsExactly("B");
    assertThat(pendingWrites.size()).isEqualTo(1);
  }

  @Test
  void databaseOutageIsThrownAndTheWriteStaysPending() {
    pendingWrites.add(key("A"), failing("08006"));
    assertThatThrownBy(pendingWrites::flush).hasRootCauseMessage("as the test says");
    assertThat(pendingWrites.size()).isEqualTo(1);
  }

  @Test
  void writesOfAGroupRunOnceAndInOrder() {
    pendingWrites.add(key("A"), () -> released.add("first"));
    pendingWrites.add(key("A"), () -> released.add("second"));

    pendingWrites.flush(key("A"));
    pendingWrites.flush();

    assertThat(released).containsExactly("first", "second");
  }

  private static Runnable failing(String state) {
    return () -> {
      throw new IllegalStateException(new SQLException("as the test says", state));
    };
  }
}
