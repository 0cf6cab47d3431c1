package dev.lanekeeper.program.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ParallelLoginsTest {
  private final AtomicLong nanoTime = new AtomicLong();
  private final AtomicInteger attempts = new AtomicInteger();
  private final List<Connection> opened = new CopyOnWriteArrayList<>();
  private final ParallelLogins logins =
      new ParallelLogins(this::logIn, Duration.ofMinutes(1), nanoTime::get);
  private volatile Duration loginTime = Duration.ofSeconds(1);
  private volatile boolean isRefused;

  private Connection logIn() throws SQLException {
    attempts.incrementAndGet();
    nanoTime.addAndGet(loginTime.toNanos());
    if (isRefused) {
      throw new SQLException("refused");
    }
    Connection connection = DriverManager.getConnection("jdbc:h2:mem:");
    opened.add(connection);
    return connection;
  }

  @AfterEach
  void close() throws SQLException {
    for (Connection connection : opened) {
      connection.close();
    }
  }

  @Test
  void slowLoginsOpenTheMissingConnectionsTogether() throws SQLException {
    Connection first = logins.next(4);
    Connection second = logins.next(3);
    await().until(() -> opened.size() == 4);

    assertThat(List.of(first, second, logins.next(2), logins.next(1)))
        .containsExactlyInAnyOrderElementsOf(opened);
  }

  @Test
  void quickLoginsRunOneAtATime() throws SQLException {
    loginTime = Duration.ofMillis(10);
    logins.next(4);
    logins.next(3);
    isRefused = true;

    assertThatThrownBy(() -> logins.next(2)).hasMessage("refused");
    assertThat(attempts).hasValue(3);
  }

  @Test
  void failedLoginIsRepeatedAlone() throws SQLException {
    logins.next(1);
    isRefused = true;
    assertThatThrownBy(() -> logins.next(3)).hasMessage("refused");

    assertThatThrownBy(() -> logins.next(3)).hasMessage("refused");
    assertThatThrownBy(() -> logins.next(3)).hasMessage("refused");

    assertThat(attempts).hasValue(1 + 3 + 1 + 1);
  }

  @Test
  void spareConnectionThatHasDiedIsNotReturned() throws SQLException {
    logins.next(1);
    logins.next(2);
    await().until(() -> opened.size() == 3);
    close();

    assertThat(logins.next(1).isClosed()).isFalse();
  }

  @Test
  void spareConnectionIsClosedIfThePoolDoesNotAskForIt() throws SQLException {
    var impatient = new ParallelLogins(this::logIn, Duration.ofSeconds(1), nanoTime::get);
    List<Connection> taken = List.of(impatient.next(1), impatient.next(2));
    await().until(() -> opened.size() == 3);

    Connection spare = opened.stream().filter(it -> !taken.contains(it)).findAny().orElseThrow();
    await().until(spare::isClosed);
    assertThat(impatient.next(1).isClosed()).isFalse();
  }
}
