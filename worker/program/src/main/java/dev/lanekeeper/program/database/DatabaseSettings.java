package dev.lanekeeper.program.database;

import dev.lanekeeper.common.jdbc.SchemaName;
import dev.lanekeeper.common.jdbc.SessionMark;
import dev.lanekeeper.common.jdbc.SessionSettings;
import dev.lanekeeper.common.jdbc.SessionTimeZone;
import dev.lanekeeper.common.settings.Passwords;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The connection settings of a database. Immutable.
 *
 * @param url a JDBC URL; it should not contain credentials, and a password in it is masked when
 *     printed
 * @param schema the schema of Lanekeeper's tables; empty for the first in the user's search path
 * @param user the database user, if one is needed
 * @param password supplies the password for each new connection; never printed
 * @param poolSize the maximum number of connections
 * @param lockTimeout how long a statement waits for a locked row
 * @param statementTimeout how long a statement may take; zero for no limit
 * @param idleInTransactionTimeout how long a transaction may be idle; zero for no limit
 * @param timeZone the time zone for handlers
 * @param sharing whether other clients use the same server sessions
 */
public record DatabaseSettings(
    String url,
    Optional<SchemaName> schema,
    Optional<String> user,
    Supplier<Optional<String>> password,
    int poolSize,
    Duration lockTimeout,
    Duration statementTimeout,
    Duration idleInTransactionTimeout,
    SessionTimeZone timeZone,
    SessionSharing sharing) {
  /** A program runs at most one engine. */
  private static final SessionMark PROCESS_MARK = SessionMark.random();

  /** Returns the session settings: schema, time zone and timeouts. */
  public SessionSettings session() {
    return new SessionSettings(
        schema, timeZone, lockTimeout, statementTimeout, idleInTransactionTimeout, PROCESS_MARK);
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
        idleInTransactionTimeout,
        timeZone,
        sharing);
  }

  /**
   * Describes the database without revealing its password. Omits the URL of an embedded database
   * that a worker serves, because that URL contains an access token.
   */
  @Override
  public String toString() {
    return (url.startsWith("jdbc:h2:tcp:") ? "of the running worker" : Passwords.masked(url))
        + user.map(name -> " as " + name).orElse("");
  }
}
