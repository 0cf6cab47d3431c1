package dev.lanekeeper.common.broker;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The addresses of one or more proxies or NameServers. Immutable. */
public record Endpoints(List<Address> addresses) {
  /** The user's statement that no NameServer can be reached. */
  public static final Endpoints NONE = new Endpoints(List.of());

  private static final String NONE_TEXT = "none";

  private static final Pattern ADDRESS =
      Pattern.compile("(\\[[0-9a-fA-F:.]+]|[^:\\[\\]]+):(\\d{1,5})");
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
  private static final Pattern IP = Pattern.compile("\\[.+]|\\d{1,3}(\\.\\d{1,3}){3}");

  public Endpoints {
    addresses = List.copyOf(addresses);
  }

  /**
   * Parses the addresses of proxies. A list of several proxies must consist of IP addresses,
   * because the RocketMQ client resolves one host name at most.
   *
   * @throws IllegalArgumentException if the text has another format
   */
  public static Endpoints parse(String text) {
    List<Address> addresses = parseHosts(text).addresses();
    boolean names = addresses.stream().anyMatch(address -> !IP.matcher(address.host()).matches());
    if (addresses.size() > 1 && names) {
      throw new IllegalArgumentException(
          "'"
              + text
              + "': several endpoints must be IP addresses; write one host name or only IPs");
    }
    return new Endpoints(addresses);
  }

  /**
   * Parses {@code host:port[;host:port][;]}. An IPv6 address must be in brackets.
   *
   * @throws IllegalArgumentException if the text has another format
   */
  public static Endpoints parseHosts(String text) {
    return new Endpoints(
        Arrays.stream(text.replaceFirst(";\\s*$", "").split(";", -1))
            .map(String::strip)
            .map(Endpoints::address)
            .toList());
  }

  /** Parses like {@link #parseHosts}, and {@code none} as {@link #NONE}. */
  public static Endpoints parseHostsOrNone(String text) {
    return text.strip().equalsIgnoreCase(NONE_TEXT) ? NONE : parseHosts(text);
  }

  /** Returns these addresses, or empty for {@link #NONE}. */
  public Optional<Endpoints> unlessNone() {
    return addresses.isEmpty() ? Optional.empty() : Optional.of(this);
  }

  private static Address address(String text) {
    Matcher matcher = ADDRESS.matcher(text);
    if (text.contains("://")) {
      throw new IllegalArgumentException("'" + text + "': write host:port without a scheme");
    }
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "'" + text + "' is not host:port; write 127.0.0.1:8081, or [::1]:8081 for IPv6");
    }
    int port = Integer.parseInt(matcher.group(2));
    if (port < 1 || port > 65535) {
      throw new IllegalArgumentException("'" + text + "': a port is a number from 1 to 65535");
    }
    return new Address(matcher.group(1), port);
  }

  /** Returns whether all addresses are loopback addresses, without a DNS lookup. */
  public boolean areLoopback() {
    return addresses.stream().allMatch(Address::isLoopback);
  }

  /** Returns whether any address accepts TCP connections. */
  public boolean isListening() {
    return addresses.stream().anyMatch(Address::isListening);
  }

  /** Returns the addresses in the format of the RocketMQ client. */
  @Override
  public String toString() {
    return addresses.isEmpty()
        ? NONE_TEXT
        : String.join(";", addresses.stream().map(Address::toString).toList());
  }

  /** One host and port. */
  public record Address(String host, int port) {
    /** Creates an address, and puts an IPv6 host into brackets unless it has them. */
    public static Address of(String host, int port) {
      return new Address(
          host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host, port);
    }

    boolean isLoopback() {
      String lower = host.toLowerCase(Locale.ROOT);
      return lower.equals("localhost") || lower.equals("[::1]") || lower.matches("127(\\.\\d+){3}");
    }

    boolean isListening() {
      try {
        return Arrays.stream(InetAddress.getAllByName(host)).anyMatch(this::isListeningAt);
      } catch (UnknownHostException unknown) {
        return false;
      }
    }

    private boolean isListeningAt(InetAddress address) {
      try (Socket socket = new Socket()) {
        socket.connect(new InetSocketAddress(address, port), (int) CONNECT_TIMEOUT.toMillis());
        return true;
      } catch (IOException unreachable) {
        return false;
      }
    }

    @Override
    public String toString() {
      return host + ":" + port;
    }
  }
}
