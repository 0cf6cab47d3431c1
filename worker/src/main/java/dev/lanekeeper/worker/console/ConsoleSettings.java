package dev.lanekeeper.worker.console;

import dev.lanekeeper.worker.config.Login;
import java.net.URI;
import java.util.Optional;

/**
 * The settings of the console. Immutable.
 *
 * @param consumerGroup the consumer group to show if a URL names none
 * @param showsAll whether the other consumer groups of the database are shown too
 * @param host the address to listen on
 * @param port the port, or 0 for any free one
 * @param publicUrl the URL at which a proxy serves the console
 * @param hidesBodies whether message payloads, handler results and HTTP response bodies are hidden
 * @param login how operators authenticate; empty if everyone may read, and nobody may make changes
 */
public record ConsoleSettings(
    String consumerGroup,
    boolean showsAll,
    String host,
    int port,
    Optional<URI> publicUrl,
    boolean hidesBodies,
    Optional<Login> login) {

  boolean allowsChanges() {
    return login.filter(Login::allowsChanges).isPresent();
  }
}
