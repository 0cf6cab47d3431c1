package dev.lanekeeper.worker.config;

import java.util.Optional;

/**
 * The authentication of operators, by a token or by a proxy. Immutable.
 *
 * @param token empty if a proxy has the login
 * @param userHeader the header in which that proxy passes the operator's name
 */
public record Login(Optional<String> token, Optional<String> userHeader) {

  public static Login withToken(String token) {
    return new Login(Optional.of(token), Optional.empty());
  }

  public static Login atProxy(String userHeader) {
    return new Login(Optional.empty(), Optional.of(userHeader));
  }
}
