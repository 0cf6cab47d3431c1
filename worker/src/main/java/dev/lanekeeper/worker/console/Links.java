package dev.lanekeeper.worker.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.effect.EffectKey;
import dev.lanekeeper.core.store.effect.EffectRow;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.engine.internal.operate.DeadLetters;
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import io.javalin.http.Context;
import java.net.URLEncoder;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Builds the URLs of pages. The URLs are relative, so they work under any path prefix of a reverse
 * proxy, and lead to pages of the current consumer group. Immutable.
 *
 * @param root the URL of the console's root, relative to the current page
 * @param showsAll whether the page may link to other consumer groups or topics
 */
public record Links(String css, String script, String htmx, String root, boolean showsAll) {
  private static final String OVERVIEW = "./";
  private static final Pattern PAGE = Pattern.compile("(\\./|[a-z-]+)(\\?[!-~]*)?");

  static Links of(Assets assets, Context request, boolean showsAll) {
    String root = Router.namedConsumerGroup(request).isPresent() ? "../../" : OVERVIEW;
    return new Links(
        root + assets.url("console.css"),
        root + assets.url("console.js"),
        root + assets.url("htmx.js"),
        root,
        showsAll);
  }

  /**
   * Returns the URL of a consumer group's overview, which is also the base URL of its other pages.
   */
  public String consumer(String consumerGroup) {
    return showsAll ? root + consumerPath(consumerGroup) : OVERVIEW;
  }

  static String consumerPath(String consumerGroup) {
    return "consumers/" + encoded(consumerGroup).replace("+", "%20") + "/";
  }

  /**
   * Returns the URL of the banner that shows whether the workers are paused. The URL names the
   * current page, to which the banner's form redirects.
   */
  public static String banner(ConsoleUser user) {
    return "banner?page=" + encoded(user.page());
  }

  /** Returns the URL of a search. */
  public static String find(String text) {
    return "find?q=" + encoded(text);
  }

  /** Returns the URL of the page for one message. */
  public static String message(DedupKey key) {
    return "message?source=" + encoded(key.source()) + "&id=" + encoded(key.id());
  }

  /** Returns the URL of the page for one message group. */
  public static String group(GroupKey key) {
    return "group?topic=" + encoded(key.topic()) + "&name=" + encoded(key.name());
  }

  /** Returns the URL of the sign-in page, which redirects to the current page afterwards. */
  public static String signIn(ConsoleUser user) {
    return SignInPage.ROUTE + "?page=" + encoded(user.page());
  }

  /** Returns the hidden form fields that identify a group. */
  public static Map<String, String> hiddenFields(GroupKey key) {
    return Map.of("topic", key.topic(), "name", key.name());
  }

  /** Returns the hidden form fields that identify a dead letter. */
  public static Map<String, String> hiddenFields(DeadLetters.DeadLetter letter) {
    return Map.of("topic", letter.key().topic(), "name", letter.name());
  }

  /** Returns the hidden form fields that identify a group and its first held message. */
  public static Map<String, String> hiddenFields(GroupKey key, Optional<HeldMessage> head) {
    Map<String, String> fields = new TreeMap<>(hiddenFields(key));
    head.map(ExpectedHead::identity).ifPresent(identity -> fields.put("head", identity));
    return fields;
  }

  /** Returns the URL of the page for one dead letter. */
  public static String deadLetter(GroupKey key, long position) {
    return "dead-letter?topic="
        + encoded(key.topic())
        + "&name="
        + encoded(key.name() + "/" + position);
  }

  /** Returns the URL of the page for one effect: a handler's call to another service. */
  public static String effect(EffectRow effect) {
    return "effect?key=" + encoded(effect.idempotencyKey());
  }

  /** Returns the URL of the page for the effect of a held message. */
  public static String effect(GroupKey group, HeldMessage message) {
    return "effect?key="
        + new EffectKey(group.consumerGroup(), message.dedupKey()).idempotencyKey();
  }

  /** Returns the URL of the search for groups with the given state, reason and error. */
  public static String groupSearch(String state, String reason, String error) {
    return "groups?state="
        + encoded(state)
        + "&reason="
        + encoded(reason)
        + "&error="
        + encoded(error);
  }

  /** Returns the relative URL of the current page, with its query. */
  static String currentPage(Context request) {
    String name = request.path().substring(request.path().lastIndexOf('/') + 1);
    String query = request.queryString();
    return (name.isEmpty() ? OVERVIEW : name) + (query == null ? "" : "?" + query);
  }

  /**
   * Validates a redirect target. Returns the overview if the target is not a page of this console.
   */
  static String page(@Nullable String target) {
    return target != null && PAGE.matcher(target).matches() ? target : OVERVIEW;
  }

  static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }
}
