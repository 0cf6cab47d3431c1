package dev.lanekeeper.common.broker;

import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** Compares a host with the subject alternative names of a certificate (RFC 9525). Stateless. */
final class CertificateNames {
  // The tags of GeneralName in RFC 5280.
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  private CertificateNames() {}

  static boolean include(X509Certificate certificate, String host)
      throws CertificateParsingException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    return names != null
        && names.stream()
            .anyMatch(name ->
                name.get(0) instanceof Integer type
                    && name.get(1) instanceof String value
                    && matches(type, value, host));
  }

  static boolean matches(int type, String name, String host) {
    InetAddress address;
    try {
      address = InetAddress.ofLiteral(host);
    } catch (IllegalArgumentException _) {
      return type == DNS_NAME && matchesDnsName(normalized(name), normalized(host));
    }
    return type == IP_ADDRESS && address.equals(InetAddress.ofLiteral(name));
  }

  /** A wildcard stands for exactly the first label. */
  private static boolean matchesDnsName(String name, String host) {
    int dot = host.indexOf('.');
    return name.equals(host) || (dot > 0 && name.equals("*" + host.substring(dot)));
  }

  private static String normalized(String name) {
    return name.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
  }
}
