package dev.lanekeeper.common.broker;

import dev.lanekeeper.common.Causes;
import dev.lanekeeper.common.settings.Decision;
import dev.lanekeeper.common.settings.Decision.Choice;
import dev.lanekeeper.common.settings.HostNames;
import dev.lanekeeper.common.settings.SettingName;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/**
 * Asks how to connect to a server whose certificate the JVM does not trust, or which has no TLS.
 * Finds that out with a handshake alone, so no credentials are sent. The clients check each of
 * their own connections too. Stateless.
 */
public final class TlsDecision {
  private static final int TIMEOUT_MILLIS = 3_000;

  /** The JDK's message for a response in clear text. */
  private static final String NOT_TLS = "Unsupported or unrecognized SSL message";

  private static final Choice TRUST =
      new Choice(
          "Trust its authority or its own certificate, from a PEM file:",
          SettingName.TLS_CA.key(),
          "ca.pem");
  private static final Choice NO_CHECK =
      new Choice(
          "Encrypt, but accept any server, also one that only pretends to be yours:",
          SettingName.TLS_VERIFY.key(),
          "false");
  private static final Choice NO_TLS =
      new Choice(
          "Connect in clear text, on a network that you trust:", SettingName.TLS.key(), "false");

  private TlsDecision() {}

  /**
   * Contacts the servers, unless the user has decided. An unreachable server raises no question.
   */
  public static Optional<Decision> find(Tls tls) {
    if (!tls.usesJvmTrust()) {
      return Optional.empty();
    }
    return tls.servers().addresses().stream()
        .filter(server -> HostNames.problem(server.host()).isEmpty())
        .flatMap(server -> find(tls, server).stream())
        .findFirst();
  }

  /** Returns the decision that {@link #find} may return, without contacting a server. */
  public static Optional<Decision> possible(Tls tls) {
    return tls.usesJvmTrust()
        ? Optional.of(untrusted("The JVM may not trust the certificate of " + tls.servers()))
        : Optional.empty();
  }

  private static Optional<Decision> find(Tls tls, Endpoints.Address server) {
    try {
      handshake(tls, server);
      return Optional.empty();
    } catch (IOException failure) {
      if (ClientFailure.of(failure) == ClientFailure.UNTRUSTED) {
        String reason = Causes.of(failure).getLast().getMessage();
        return Optional.of(
            untrusted("The certificate of " + server + " is not trusted (" + reason + ")"));
      }
      return failure instanceof SSLException && NOT_TLS.equals(failure.getMessage())
          ? Optional.of(
              new Decision(server + " has no TLS. Can you turn it on there? If not:", NO_TLS))
          : Optional.empty();
    }
  }

  private static Decision untrusted(String problem) {
    return new Decision(problem + ". How is the connection protected?", TRUST, NO_CHECK, NO_TLS);
  }

  private static void handshake(Tls tls, Endpoints.Address server) throws IOException {
    try (Socket socket = tls.context().getSocketFactory().createSocket()) {
      String host = server.host().replaceAll("[\\[\\]]", "");
      socket.connect(new InetSocketAddress(host, server.port()), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      ((SSLSocket) socket).startHandshake();
    }
  }
}
