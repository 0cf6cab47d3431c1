package dev.lanekeeper.common.broker;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.common.settings.SettingName;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.apache.rocketmq.client.apis.ClientConfiguration;

/**
 * Whether connections to RocketMQ are encrypted, and which servers they trust. Immutable.
 *
 * @param caFile the PEM file with the trusted certificates; empty to accept every server, as
 *     RocketMQ's clients do
 */
public record Tls(boolean isEnabled, Optional<Path> caFile) {
  public static final Tls OFF = new Tls(false, Optional.empty());

  /**
   * The client property that names the file, for which {@link ClientConfiguration} has no setting.
   */
  public static final String CA_PROPERTY = "lanekeeper.tls-ca";

  public Tls {
    if (!isEnabled && caFile.isPresent()) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          Phrase.format(
              "%s is set, but TLS is off; remove one of the two settings", SettingName.TLS_CA));
    }
  }

  public static Tls of(ClientConfiguration configuration) {
    return new Tls(
        configuration.isSslEnabled(),
        Optional.ofNullable(configuration.getClientProperties().get(CA_PROPERTY)).map(Path::of));
  }

  /**
   * Returns these settings, after reading the file once.
   *
   * @throws ProgramException if the file is unreadable or has no certificate
   */
  public Tls validated() {
    caFile.ifPresent(ServerTrust::of);
    return this;
  }

  /** Returns a trust manager with the current content of the file. */
  public TrustManager trustManager() {
    return caFile.map(ServerTrust::of).orElse(ServerTrust.ANY);
  }

  /** Returns a new context for client connections. */
  public SSLContext context() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {trustManager()}, null);
      return context;
    } catch (GeneralSecurityException unsupported) {
      throw new IllegalStateException("every JDK has TLS", unsupported);
    }
  }

  /** Describes the protection of a connection, for the findings of {@code doctor}. */
  public String describe() {
    if (!isEnabled) {
      return "without TLS";
    }
    return caFile.isPresent()
        ? "with TLS and a trusted certificate"
        : "with TLS, whose certificate is not checked";
  }
}
