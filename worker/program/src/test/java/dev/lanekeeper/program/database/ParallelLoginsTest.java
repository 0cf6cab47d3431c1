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
  void slowLoginsBeginBeforeThePoolAsksForThem() throws SQLException {
    Connection first = logins.next();

    announce(logins, 2);
    announce(logins, 4);
    announce(logins, 4);

    await().until(() -> opened.size() == 1 + 3);
    assertThat(List.of(first, logins.next(), logins.next(), logins.next(), logins.next()))
        .containsExactlyInAnyOrderElementsOf(opened);
  }

  @Test
  void callersThatWaitedForTheFirstSlowLoginGetTheOthersTogether() throws SQLException {
    logins.serve(() -> 3);
    logins.next();

    logins.next();

    await().until(() -> opened.size() == 1 + 3);
  }

  @Test
  void quickLoginsRunOneAtATime() throws SQLException {
    loginTime = Duration.ofMillis(10);
    logins.serve(() -> 4);
    logins.next();
    isRefused = true;

    assertThatThrownBy(logins::next).hasMessage("refused");
    assertThat(attempts).hasValue(2);
  }

  @Test
  void failedLoginIsRepeatedAlone() throws SQLException {
    logins.serve(() -> 3);
    logins.next();
    isRefused = true;

    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(logins::next).hasMessage("refused");
    }

    assertThat(attempts).hasValue(1 + 3 + 1 + 1);
  }

  @Test
  void spareConnectionThatHasDiedIsNotReturned() throws SQLException {
    openSpare(logins).close();

    assertThat(logins.next().isClosed()).isFalse();
  }

  @Test
  void spareConnectionIsClosedIfThePoolDoesNotAskForIt() throws SQLException {
    var impatient = new ParallelLogins(this::logIn, Duration.ofSeconds(1), nanoTime::get);

    await().until(openSpare(impatient)::isClosed);
    assertThat(impatient.next().isClosed()).isFalse();
  }

  @Test
  void discardedSpareConnectionIsClosedBeforeItsTimeout() throws SQLException {
    Connection spare = openSpare(logins);

    logins.discardSpares();

    await().until(spare::isClosed);
  }

  private Connection openSpare(ParallelLogins source) throws SQLException {
    source.next();
    announce(source, 2);
    await().until(() -> opened.size() == 2);
    return opened.get(1);
  }

  private static void announce(ParallelLogins source, int missing) {
    source.serve(() -> missing);
    source.anticipate();
    source.serve(() -> 0);
  }
}
