package dev.lanekeeper.worker.console;

import dev.lanekeeper.worker.config.Login;
import io.javalin.http.Context;
import io.javalin.http.ForbiddenResponse;
import io.javalin.http.HandlerType;
import io.javalin.http.UnauthorizedResponse;
import io.javalin.http.UnsupportedMediaTypeResponse;
import io.javalin.security.RouteRole;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Authorizes the web console's HTTP requests and sets the security headers. Immutable and
 * thread-safe.
 */
final class RequestGuard {
  private static final String CONTENT_SECURITY_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
          + " connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";
  private static final Set<HandlerType> SAFE_METHODS = Set.of(HandlerType.GET, HandlerType.HEAD);

  private static final Pattern IP_ADDRESS =
      Pattern.compile("[0-9.]+|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*");

  /** Marks the routes that show nothing from the database, and therefore need no sign-in. */
  enum Role implements RouteRole {
    ANYONE
  }

  private final boolean isLocal;
  private final boolean isForwardedToLoopback;
  private final Optional<URI> publicUrl;
  private final Optional<Login> login;
  private final UserSessions userSessions;

  RequestGuard(ConsoleSettings settings, UserSessions userSessions) {
    this.isLocal = isLoopback(settings.host());
    this.publicUrl = settings.publicUrl();
    this.isForwardedToLoopback =
        publicUrl.filter(url -> isLoopback(nameOf(url.getHost()))).isPresent();
    this.login = settings.login();
    this.userSessions = userSessions;
  }

  /**
   * Rejects the forms of other sites, and multipart forms, whose size the server does not limit. A
   * console that operators open at a loopback address also rejects unknown {@code Host} headers, to
   * prevent DNS rebinding.
   */
  void check(Context request) {
    request
        .header("Content-Security-Policy", CONTENT_SECURITY_POLICY)
        .header("X-Content-Type-Options", "nosniff")
        .header("Referrer-Policy", "same-origin")
        .header("Cache-Control", "no-store");
    String host = nameOf(request.host());
    if (!answersAs(host)) {
      throw new ForbiddenResponse(
          "this console is known as localhost, not as "
              + host
              + ". If a proxy serves it, give that address as --public-url URL, and let the proxy pass on the Host header");
    }
    if (request.isMultipart()) {
      throw new UnsupportedMediaTypeResponse(
          "The console takes no uploads. Send the form as application/x-www-form-urlencoded.");
    }
    if (!SAFE_METHODS.contains(request.method())) {
      checkOrigin(request);
    }
  }

  /**
   * Rejects a request that needs a sign-in and has none, and a change in a console that only reads.
   * Call this after the request has been matched with its route.
   */
  void authorize(Context request) {
    if (request.routeRoles().contains(Role.ANYONE)) {
      return;
    }
    boolean isChange = !SAFE_METHODS.contains(request.method());
    if (isChange && login.filter(Login::allowsChanges).isEmpty()) {
      throw new ForbiddenResponse("This console only reads. Start it with --allow-changes.");
    }
    boolean needsSignIn = isChange || login.filter(Login::guardsReading).isPresent();
    if (needsSignIn && userSessions.operator(request).isEmpty()) {
      throw new UnauthorizedResponse(
          login
              .flatMap(Login::userHeader)
              .map(header -> "The proxy did not send your name in " + header + ".")
              .orElse("You are not signed in, or not any more. Nothing was changed."));
    }
  }

  private boolean answersAs(String host) {
    if (isLocal) {
      return isLoopback(host) || isPublic(host);
    }
    // Rebinding needs a name. Probes use the container's IP address.
    return !isForwardedToLoopback || IP_ADDRESS.matcher(host).matches() || isLoopback(host);
  }

  private void checkOrigin(Context request) {
    String origin = Optional.ofNullable(request.header("Origin")).orElse("");
    if (!isOwnOrigin(origin, request)) {
      throw new ForbiddenResponse(
          "The form came from "
              + (origin.isEmpty() ? "an unknown page" : origin)
              + ", which is not this console. If a proxy serves the console there, start it with"
              + " --public-url URL.");
    }
  }

  /**
   * Returns whether the {@code Origin} of a request is this console. If a reverse proxy passes the
   * operator's name in a header, only {@code --public-url} is accepted as the origin. A malicious
   * site could otherwise reach the console directly through DNS rebinding, and forge the name
   * header.
   */
  private boolean isOwnOrigin(String origin, Context request) {
    return publicUrl.filter(url -> origin.equalsIgnoreCase(originOf(url))).isPresent()
        || (login.flatMap(Login::userHeader).isEmpty()
            && origin.equalsIgnoreCase("http://" + request.host()));
  }

  /** Returns the origin as browsers send it, without the default port. */
  private static String originOf(URI url) {
    String scheme = url.getScheme().toLowerCase(Locale.ROOT);
    boolean isDefaultPort =
        url.getPort() == -1 || url.getPort() == (scheme.equals("https") ? 443 : 80);
    return scheme + "://" + url.getHost() + (isDefaultPort ? "" : ":" + url.getPort());
  }

  private boolean isPublic(String host) {
    return publicUrl.filter(url -> host.equalsIgnoreCase(url.getHost())).isPresent();
  }

  private static String nameOf(String hostAndPort) {
    String name = hostAndPort == null ? "" : hostAndPort.replaceFirst(":[0-9]*$", "");
    return name.startsWith("[") ? name.substring(1, name.length() - 1) : name;
  }

  private static boolean isLoopback(String host) {
    if (host.equalsIgnoreCase("localhost")) {
      return true;
    }
    try {
      return IP_ADDRESS.matcher(host).matches() && InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException noAddress) {
      return false;
    }
  }
}
