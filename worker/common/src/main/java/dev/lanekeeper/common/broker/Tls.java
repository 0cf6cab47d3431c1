package dev.lanekeeper.common.broker;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.common.settings.SettingName;
import dev.lanekeeper.common.settings.ValueType;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientConfigurationBuilder;

/**
 * Whether connections to RocketMQ are encrypted, and which servers they trust. Immutable.
 *
 * @param caFile the PEM file with the trusted certificates; empty to trust those of the JVM
 * @param verify the user's choice whether certificates are checked
 * @param servers the configured proxies or NameServers
 */
public record Tls(
    boolean isEnabled, Optional<Path> caFile, Optional<Boolean> verify, Endpoints servers) {
  public static final Tls OFF = new Tls(false, Optional.empty(), Optional.empty(), Endpoints.NONE);

  // ClientConfiguration has no settings for trust, so its client properties carry them.
  public static final String CA_PROPERTY = "lanekeeper.tls-ca";
  public static final String VERIFY_PROPERTY = "lanekeeper.tls-verify";

  public Tls {
    if (!isEnabled && (caFile.isPresent() || verify.orElse(false))) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          Phrase.format(
              "%s is set, but TLS is off; remove one of the two settings",
              caFile.isPresent() ? SettingName.TLS_CA : SettingName.TLS_VERIFY));
    }
    if (caFile.isPresent() && !verify.orElse(true)) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          Phrase.format(
              "%s contradicts %s; remove one of the two settings",
              SettingName.TLS_VERIFY.off(), SettingName.TLS_CA));
    }
  }

  /**
   * Returns the settings of a client.
   *
   * @throws IllegalArgumentException if its endpoints are invalid
   */
  public static Tls of(ClientConfiguration configuration) {
    Map<String, String> properties = configuration.getClientProperties();
    return new Tls(
        configuration.isSslEnabled(),
        Optional.ofNullable(properties.get(CA_PROPERTY)).map(Path::of),
        Optional.ofNullable(properties.get(VERIFY_PROPERTY)).map(Tls::parseVerify),
        Endpoints.parse(configuration.getEndpoints().replaceFirst("^https?://", "")));
  }

  private static boolean parseVerify(String text) {
    try {
      return ValueType.SWITCH.parser().apply(text);
    } catch (IllegalArgumentException invalid) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION, VERIFY_PROPERTY + ": " + invalid.getMessage(), invalid);
    }
  }

  /** Sets what {@link #of} reads, except the endpoints. */
  public void applyTo(ClientConfigurationBuilder client) {
    client.enableSsl(isEnabled);
    caFile.ifPresent(file -> client.addClientProperty(CA_PROPERTY, file.toString()));
    verify.ifPresent(choice -> client.addClientProperty(VERIFY_PROPERTY, choice.toString()));
  }

  /** Returns the same settings for other servers. */
  public Tls to(Endpoints others) {
    return new Tls(isEnabled, caFile, verify, others);
  }

  /** Returns whether certificates are checked. By default, only those on loopback are not. */
  public boolean verifies() {
    return isEnabled && verify.orElse(caFile.isPresent() || !servers.areLoopback());
  }

  /** Returns whether a certificate must be one that the JVM trusts. */
  public boolean usesJvmTrust() {
    return verifies() && caFile.isEmpty();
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
    return verifies()
        ? caFile.map(ServerTrust::of).orElseGet(() -> ServerTrust.ofJvm(servers))
        : ServerTrust.ANY;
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
    return verifies()
        ? "with TLS and a trusted certificate"
        : "with TLS, whose certificate is not checked";
  }
}
