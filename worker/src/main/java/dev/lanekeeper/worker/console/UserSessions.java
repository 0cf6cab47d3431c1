package dev.lanekeeper.worker.console;

import dev.lanekeeper.worker.config.Login;
import io.javalin.http.Context;
import jakarta.servlet.http.HttpSession;
import java.time.Duration;
import java.util.Optional;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.SessionHandler;
import org.eclipse.jetty.http.HttpCookie;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the signed-in operator and the result of the last submitted form in the HTTP session.
 * Thread-safe.
 */
final class UserSessions {
  private static final Duration SESSION_TIMEOUT = Duration.ofHours(12);
  private static final String OPERATOR = "operator";
  private static final String FORM_RESULT = "answer";

  private final Optional<Login> login;

  UserSessions(Optional<Login> login) {
    this.login = login;
  }

  private record SignedIn(String name, long atNanos) {}

  /** Protects the session cookie from scripts and other sites. */
  static void protect(ServletContextHandler server, ConsoleSettings settings) {
    SessionHandler sessions = server.getSessionHandler();
    // Browsers share cookies between the ports of a host, so each console needs its own cookie
    // name.
    sessions.setSessionCookie(
        "lanekeeper-"
            + Integer.toHexString((settings.consumerGroup() + settings.port()).hashCode()));
    // A link in an alert must open its page. Forms of other sites still get no cookie.
    sessions.setSameSite(HttpCookie.SameSite.LAX);
    sessions.setHttpOnly(true);
    sessions.setSecureCookies(
        settings.publicUrl().filter(url -> "https".equalsIgnoreCase(url.getScheme())).isPresent());
    sessions.setMaxInactiveInterval((int) SESSION_TIMEOUT.toSeconds());
  }

  /** Returns the operator's name; empty unless the user is signed in. */
  Optional<String> operator(Context request) {
    return login.flatMap(method ->
        method.userHeader().isPresent()
            ? method.userHeader().map(request::header).filter(name -> !name.isBlank())
            : signedIn(request));
  }

  private static Optional<String> signedIn(Context request) {
    @Nullable SignedIn person = request.sessionAttribute(OPERATOR);
    return Optional.ofNullable(person)
        .filter(known -> System.nanoTime() - known.atNanos() < SESSION_TIMEOUT.toNanos())
        .map(SignedIn::name);
  }

  /** Returns the user of an HTTP request. */
  ConsoleUser of(Context request) {
    return new ConsoleUser(
        login.filter(method -> method.token().isPresent()).isPresent(),
        login.filter(Login::allowsChanges).isPresent(),
        operator(request),
        Links.currentPage(request).startsWith("banner?")
            ? Links.page(request.queryParam("page"))
            : Links.currentPage(request),
        takeFormResult(request));
  }

  void signIn(Context request, String name) {
    signOut(request);
    request.sessionAttribute(OPERATOR, new SignedIn(name, System.nanoTime()));
  }

  void signOut(Context request) {
    HttpSession session = request.req().getSession(false);
    if (session != null) {
      session.invalidate();
    }
  }

  /** Stores a form result for the next page. */
  void storeFormResult(Context request, FormResult result) {
    request.sessionAttribute(FORM_RESULT, result);
  }

  /**
   * Removes and returns the form result. Returns empty for a background refresh, so that the result
   * is kept for the next full page.
   */
  private static Optional<FormResult> takeFormResult(Context request) {
    @Nullable FormResult result = request.sessionAttribute(FORM_RESULT);
    if (result == null || isRefresh(request)) {
      return Optional.empty();
    }
    request.sessionAttribute(FORM_RESULT, null);
    return Optional.of(result);
  }

  /** Returns whether the request is a background refresh, which a script on an open page sends. */
  static boolean isRefresh(Context request) {
    return "live".equals(request.header("HX-Target"));
  }
}
