package dev.lanekeeper.program.database;

import dev.lanekeeper.program.settings.Passwords;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The connection settings of a database. Immutable.
 *
 * @param url a JDBC URL; credentials belong in the other components, and are masked if the URL has
 *     any
 * @param schema the schema of Lanekeeper's tables; empty for the first in the user's search path
 * @param user the database user, if one is needed
 * @param password supplies the password for each new connection; never printed
 * @param poolSize the maximum number of connections
 * @param lockTimeout how long a statement waits for a locked row
 * @param statementTimeout how long a statement may take; zero for no limit
 * @param idleInTransactionTimeout how long a transaction may be idle; zero for no limit
 */
public record DatabaseSettings(
    String url,
    Optional<SchemaName> schema,
    Optional<String> user,
    Supplier<Optional<String>> password,
    int poolSize,
    Duration lockTimeout,
    Duration statementTimeout,
    Duration idleInTransactionTimeout) {
  private static final Duration MIN_SOCKET_MARGIN = Duration.ofSeconds(1);

  /** Settings without a schema, and with a password that stays the same. */
  public DatabaseSettings(
      String url,
      Optional<String> user,
      Optional<String> password,
      int poolSize,
      Duration lockTimeout,
      Duration statementTimeout,
      Duration idleInTransactionTimeout) {
    this(
        url,
        Optional.empty(),
        user,
        () -> password,
        poolSize,
        lockTimeout,
        statementTimeout,
        idleInTransactionTimeout);
  }

  /**
   * Returns the socket timeout in whole seconds, or zero if statements have no limit. It is a third
   * longer than the statement timeout, so that a working database reports its own timeout first,
   * and a stalled one still releases the thread.
   */
  public Duration socketTimeout() {
    if (statementTimeout.isZero()) {
      return Duration.ZERO;
    }
    Duration third = statementTimeout.dividedBy(3);
    Duration margin = third.compareTo(MIN_SOCKET_MARGIN) > 0 ? third : MIN_SOCKET_MARGIN;
    return Duration.ofSeconds(statementTimeout.plus(margin).plusMillis(999).toSeconds());
  }

  /** Returns a copy without the statement and idle timeouts. */
  DatabaseSettings withoutTimeLimits() {
    return new DatabaseSettings(
        url, schema, user, password, poolSize, lockTimeout, Duration.ZERO, Duration.ZERO);
  }

  DatabaseSettings withUrl(String otherUrl) {
    return new DatabaseSettings(
        otherUrl,
        schema,
        user,
        password,
        poolSize,
        lockTimeout,
        statementTimeout,
        idleInTransactionTimeout);
  }

  /** Describes the database without its password or the token of an embedded server. */
  @Override
  public String toString() {
    return (url.startsWith("jdbc:h2:tcp:") ? "of the running worker" : Passwords.masked(url))
        + user.map(name -> " as " + name).orElse("");
  }
}
