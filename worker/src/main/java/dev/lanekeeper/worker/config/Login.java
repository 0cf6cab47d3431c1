package dev.lanekeeper.worker.config;

import java.util.Optional;

/**
 * The way in which the console authenticates operators: by a token, or through an authenticating
 * reverse proxy. Immutable.
 *
 * @param token the secret with which operators sign in; empty if a reverse proxy authenticates them
 * @param userHeader the HTTP header in which the reverse proxy passes the operator's name; empty if
 *     a token is used
 */
public record Login(Optional<String> token, Optional<String> userHeader) {

  public static Login withToken(String token) {
    return new Login(Optional.of(token), Optional.empty());
  }

  public static Login atProxy(String userHeader) {
    return new Login(Optional.empty(), Optional.of(userHeader));
  }
}
