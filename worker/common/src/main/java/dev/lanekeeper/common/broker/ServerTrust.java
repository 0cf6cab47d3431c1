package dev.lanekeeper.common.broker;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.common.settings.SettingName;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a server's chain of certificates. Routes name brokers by IP address, and RocketMQ's
 * clients do not pass such addresses to TLS, so the JDK's check of the host name cannot be used.
 * Thread-safe.
 */
final class ServerTrust extends X509ExtendedTrustManager {
  /** Accepts every server. By default, RocketMQ generates a certificate at each start. */
  static final ServerTrust ANY = new ServerTrust(null, List.of());

  private final @Nullable X509TrustManager chains;

  /** A certificate must name one of these, or its connection's host. Empty to accept any name. */
  private final List<String> hosts;

  private ServerTrust(@Nullable X509TrustManager chains, List<String> hosts) {
    this.chains = chains;
    this.hosts = hosts;
  }

  /** Trusts the JVM's authorities. These certify anybody's servers, so names are compared too. */
  static ServerTrust ofJvm(Endpoints servers) {
    try {
      return new ServerTrust(
          chainsOf(null), servers.addresses().stream().map(Endpoints.Address::host).toList());
    } catch (GeneralSecurityException failure) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          Phrase.format(
              "the JVM's trust store cannot be read; check javax.net.ssl.trustStore, or set %s",
              SettingName.TLS_CA),
          failure);
    }
  }

  private static X509TrustManager chainsOf(@Nullable KeyStore trusted)
      throws GeneralSecurityException {
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(trusted);
    return (X509TrustManager) factory.getTrustManagers()[0];
  }

  /**
   * Trusts the certificates in a PEM file, and those that they have issued, with any name.
   *
   * @throws ProgramException if the file is unreadable or has no certificate
   */
  static ServerTrust of(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      for (Certificate certificate :
          CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        trusted.setCertificateEntry(Integer.toString(trusted.size()), certificate);
      }
      if (trusted.size() == 0) {
        throw new CertificateException("the file is empty");
      }
      return new ServerTrust(chainsOf(trusted), List.of());
    } catch (IOException | GeneralSecurityException failure) {
      String problem =
          failure instanceof IOException ? "cannot be read" : "has no valid certificate";
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          Phrase.format(
              "%s: %s %s; name a PEM file with the certificate of the servers' authority",
              SettingName.TLS_CA, file, problem),
          failure);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    check(chain, authType, null);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    SSLSession session =
        socket instanceof SSLSocket encrypted ? encrypted.getHandshakeSession() : null;
    check(chain, authType, session == null ? null : session.getPeerHost());
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    check(chain, authType, engine.getPeerHost());
  }

  private void check(X509Certificate[] chain, String authType, @Nullable String peerHost)
      throws CertificateException {
    if (chains != null) {
      chains.checkServerTrusted(chain, authType);
    }
    if (hosts.isEmpty() || (peerHost != null && CertificateNames.include(chain[0], peerHost))) {
      return;
    }
    for (String host : hosts) {
      if (CertificateNames.include(chain[0], host)) {
        return;
      }
    }
    throw new CertificateException("it was not issued for " + String.join(" or ", hosts));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    throw new CertificateException("only servers are trusted");
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    checkClientTrusted(chain, authType);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    checkClientTrusted(chain, authType);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return chains == null ? new X509Certificate[0] : chains.getAcceptedIssuers();
  }
}
