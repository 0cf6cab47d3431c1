package dev.lanekeeper.worker.config;

import java.util.Optional;

/**
 * The way in which the console authenticates operators: by a token, or through an authenticating
 * reverse proxy. Immutable.
 *
 * @param token the secret with which operators sign in; empty if a reverse proxy authenticates them
 * @param userHeader the HTTP header in which the reverse proxy passes the operator's name; empty if
 *     a token is used
 * @param grant what operators gain by signing in
 */
public record Login(Optional<String> token, Optional<String> userHeader, Grant grant) {

  /** What a signed-in operator may do that others may not. */
  public enum Grant {
    /** Nobody may make changes. */
    READING,
    /** Everyone may read. */
    CHANGES,
    READING_AND_CHANGES
  }

  public static Login withToken(String token, Grant grant) {
    return new Login(Optional.of(token), Optional.empty(), grant);
  }

  public static Login atProxy(String userHeader, Grant grant) {
    return new Login(Optional.empty(), Optional.of(userHeader), grant);
  }

  public boolean guardsReading() {
    return grant != Grant.CHANGES;
  }

  public boolean allowsChanges() {
    return grant != Grant.READING;
  }
}
