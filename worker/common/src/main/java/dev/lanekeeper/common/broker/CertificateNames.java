package dev.lanekeeper.common.broker;

import static java.util.Objects.requireNonNullElse;

import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/**
 * Compares a host with the names in a certificate, as the JDK does for HTTPS (RFC 6125). Stateless.
 */
final class CertificateNames {
  // The tags of GeneralName in RFC 5280.
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  private CertificateNames() {}

  static boolean include(X509Certificate certificate, String host)
      throws CertificateParsingException {
    List<List<?>> names =
        new ArrayList<>(requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of()));
    if (names.stream().noneMatch(name -> name.getFirst().equals(DNS_NAME))) {
      commonName(certificate).ifPresent(name -> names.add(List.of(DNS_NAME, name)));
    }
    return names.stream()
        .anyMatch(name ->
            name.get(0) instanceof Integer type
                && name.get(1) instanceof String value
                && matches(type, value, host));
  }

  /** Returns the most specific common name of the subject. */
  private static Optional<Object> commonName(X509Certificate certificate)
      throws CertificateParsingException {
    try {
      return new LdapName(certificate.getSubjectX500Principal().getName())
          .getRdns().reversed().stream()
              .filter(part -> part.getType().equalsIgnoreCase("CN"))
              .map(Rdn::getValue)
              .findFirst();
    } catch (InvalidNameException invalid) {
      throw new CertificateParsingException(invalid);
    }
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
