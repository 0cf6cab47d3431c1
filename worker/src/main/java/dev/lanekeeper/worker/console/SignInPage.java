package dev.lanekeeper.worker.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.core.message.BodyText;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import io.github.resilience4j.ratelimiter.RateLimiter;
import io.github.resilience4j.ratelimiter.RateLimiterConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import io.javalin.http.HttpStatus;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Signs operators in with the console's secret token. Thread-safe. */
final class SignInPage {
  private static final Logger log = LoggerFactory.getLogger(SignInPage.class);

  static final String ROUTE = "sign-in";
  static final int ATTEMPTS_PER_MINUTE = 20;

  private static final String TITLE = "Sign in";

  /**
   * The maximum length of an operator's name. The name is stored with each operator action, in a
   * column of 255 characters.
   */
  private static final int MAX_NAME_LENGTH = 100;

  private final Renderer renderer;
  private final UserSessions userSessions;
  private final byte[] token;
  private final boolean needsName;
  private final RateLimiter attempts =
      RateLimiter.of(
          ROUTE,
          RateLimiterConfig.custom()
              .limitForPeriod(ATTEMPTS_PER_MINUTE)
              .limitRefreshPeriod(Duration.ofMinutes(1))
              .timeoutDuration(Duration.ZERO)
              .build());

  /**
   * @param needsName whether operators must give their name, which is recorded with their changes
   */
  SignInPage(Renderer renderer, String token, boolean needsName) {
    this.renderer = renderer;
    this.userSessions = renderer.userSessions();
    this.token = token.getBytes(UTF_8);
    this.needsName = needsName;
  }

  void show(Context request) {
    show(request, TITLE, Links.page(request.queryParam("page")), "", "");
  }

  /** Answers the request for a page with the form, which leads back to that page. */
  void showInsteadOfPage(Context request) {
    request.status(HttpStatus.UNAUTHORIZED);
    show(request, "You are not signed in", Links.page(Links.currentPage(request)), "", "");
  }

  void signIn(Context request) {
    Form form = new Form(request, "", "");
    String name = form.text("name").strip();
    try {
      check(name, form.text("token"));
    } catch (NotPossibleException refusal) {
      logRefusal(request, refusal);
      request.status(HttpStatus.FORBIDDEN);
      show(request, TITLE, Links.page(form.text("page")), name, refusal.getMessage());
      return;
    }
    userSessions.signIn(request, name);
    log.info(
        "{} has signed in from {}",
        name.isEmpty() ? "a reader" : BodyText.escape(name),
        request.ip());
    FormHandlers.redirectBack(request);
  }

  /** Returns whether a request submits the form of this page. */
  static boolean isAttempt(Context request) {
    return request.method().equals(HandlerType.POST) && Links.currentPage(request).equals(ROUTE);
  }

  /** Logs a refused sign-in without its name, because users paste tokens into the wrong field. */
  static void logRefusal(Context request, RuntimeException refusal) {
    log.warn(
        "refused a sign-in from {}: {}",
        request.ip(),
        BodyText.escape(String.valueOf(refusal.getMessage())));
  }

  void signOut(Context request) {
    userSessions.signOut(request);
    FormHandlers.redirectBack(request);
  }

  private void check(String name, String given) {
    if (!attempts.acquirePermission()) {
      throw new NotPossibleException("There were too many attempts. Try again in a minute.");
    }
    if (!MessageDigest.isEqual(token, given.strip().getBytes(UTF_8))) {
      throw new NotPossibleException(
          "This is not the token. Open the link that the console printed when it started.");
    }
    if ((needsName && name.isEmpty()) || name.length() > MAX_NAME_LENGTH) {
      throw new NotPossibleException(
          "Enter your name, with " + MAX_NAME_LENGTH + " characters at most.");
    }
  }

  private void show(Context request, String title, String page, String name, String problem) {
    renderer.show(
        request,
        "sign-in",
        renderer.layout(request, title),
        Map.of("page", page, "name", name, "needsName", needsName, "problem", problem));
  }
}
