package dev.lanekeeper.worker.handler.http;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Locale;

/**
 * Allows HTTP calls only to public IP addresses, unless private ones are enabled. Resolves the host
 * before every call and checks all its addresses. The connection then uses the checked addresses,
 * because the JVM caches DNS results (30 s by default). Thread-safe.
 */
final class AddressPolicy {

  /** Resolves host names. */
  interface Resolver {
    InetAddress[] addressesOf(String host) throws UnknownHostException;
  }

  private final boolean allowPrivate;
  private final Resolver resolver;

  AddressPolicy(boolean allowPrivate, Resolver resolver) {
    this.allowPrivate = allowPrivate;
    this.resolver = resolver;
  }

  /**
   * Checks the target at startup. Ignores a failed lookup, which may succeed later.
   *
   * @throws ProgramException if the host has an address that is not allowed
   */
  void requireAllowedAtStart(URI target) {
    try {
      for (InetAddress address : resolver.addressesOf(target.getHost())) {
        if (!isAllowed(address)) {
          throw new ProgramException(ErrorCategory.CONFIGURATION, refusal(target, address));
        }
      }
    } catch (UnknownHostException unresolved) {
      return;
    }
  }

  /**
   * Checks the target before a call.
   *
   * @throws EnvironmentException when the host cannot be resolved, or is not public any more
   */
  void requireAllowed(URI target) {
    try {
      for (InetAddress address : resolver.addressesOf(target.getHost())) {
        if (!isAllowed(address)) {
          throw new EnvironmentException(refusal(target, address));
        }
      }
    } catch (UnknownHostException unresolved) {
      throw new EnvironmentException(target.getHost() + " cannot be resolved", unresolved);
    }
  }

  private static String refusal(URI target, InetAddress address) {
    return String.format(
        Locale.ROOT,
        "--http-url: %s is %s, which is not a public address; if that is meant: --http-allow-private",
        target.getHost(),
        address.getHostAddress());
  }

  private boolean isAllowed(InetAddress address) {
    return allowPrivate || isPublic(address);
  }

  /** Returns false for special-purpose addresses that are not globally reachable (RFC 6890). */
  static boolean isPublic(InetAddress address) {
    if (address.isAnyLocalAddress()
        || address.isLoopbackAddress()
        || address.isLinkLocalAddress()
        || address.isSiteLocalAddress()
        || address.isMulticastAddress()) {
      return false;
    }
    byte[] bytes = address.getAddress();
    return bytes.length == 4
        ? isPublic(bytes[0] & 0xff, bytes[1] & 0xff, bytes[2] & 0xff)
        : (bytes[0] & 0xe0) == 0x20 && !isTunnelOrDocumentation(bytes);
  }

  private static boolean isPublic(int first, int second, int third) {
    return switch (first) {
      case 0 -> false; // 0.0.0.0/8 means "this network".
      case 100 -> second < 64 || second > 127; // 100.64.0.0/10 is for carrier-grade NAT.
      // 192.0.0.0/24 is for IETF protocol assignments, and 192.0.2.0/24 for documentation.
      case 192 -> !(second == 0 && (third == 0 || third == 2));
      case 198 -> !(second == 18 || second == 19 || (second == 51 && third == 100));
      case 203 -> !(second == 0 && third == 113);
      default -> first < 240; // 240.0.0.0/4 is reserved.
    };
  }

  /** Returns whether a global IPv6 address (2000::/3) tunnels to IPv4 or is for documentation. */
  private static boolean isTunnelOrDocumentation(byte[] bytes) {
    int first = (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
    int second = (bytes[2] & 0xff) << 8 | (bytes[3] & 0xff);
    return first == 0x2002 || (first == 0x2001 && (second == 0 || second == 0x0db8));
  }
}
