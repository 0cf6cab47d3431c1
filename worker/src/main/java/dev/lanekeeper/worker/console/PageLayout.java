package dev.lanekeeper.worker.console;

import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.message.IdText;
import dev.lanekeeper.core.store.consumer.ConsumerPause;
import dev.lanekeeper.engine.internal.operate.request.RequestProgress;
import java.time.Instant;
import java.util.Optional;

/**
 * The data for the page layout that all console pages share. Immutable.
 *
 * @param now the current time according to the database
 * @param scope the page's consumer group; empty for a page about all consumer groups
 * @param hidesBodies whether message payloads, handler results and HTTP response bodies are hidden
 */
public record PageLayout(
    String title,
    Instant now,
    Optional<Scope> scope,
    Links links,
    ConsoleUser user,
    boolean hidesBodies) {

  /**
   * The consumer group of a page. Immutable.
   *
   * @param section the selected entry of the navigation menu
   * @param redrive the unfinished redrive of several groups, if any
   */
  public record Scope(
      String consumerGroup,
      Optional<String> topic,
      Section section,
      Optional<ConsumerPause> pause,
      Optional<RequestProgress> redrive) {

    /** Returns the consumer group, with the topic if the group has several. */
    public String label() {
      return VisibleConsumers.label(consumerGroup, topic);
    }
  }

  /** The entries of the navigation menu. */
  public enum Section {
    OVERVIEW("Overview", "./"),
    GROUPS("Groups", "groups"),
    FAILURES("Failures", "failures"),
    DEAD_LETTERS("Dead letters", "dead-letters"),
    EFFECTS("Effects", "effects"),
    ACTIONS("Log", "log");

    private final String label;
    private final String path;

    Section(String label, String path) {
      this.label = label;
      this.path = path;
    }

    public String label() {
      return label;
    }

    public String path() {
      return path;
    }
  }

  /** Formats the time since an instant, in its largest unit. */
  public String age(Instant since) {
    return Text.age(since, now);
  }

  public Optional<ConsumerPause> pause() {
    return scope.flatMap(Scope::pause);
  }

  public Optional<RequestProgress> redrive() {
    return scope.flatMap(Scope::redrive);
  }

  /**
   * Formats a text that may contain an error message. Decodes percent-encoded non-ASCII characters,
   * as in event ids. If bodies are hidden, removes any HTTP response body that the text quotes.
   */
  public String error(String text) {
    return IdText.readable(hidesBodies ? ErrorText.withoutResponse(text) : text);
  }

  /** Formats the first line of an error. */
  public String brief(Optional<String> error) {
    return error.map(ErrorText::brief).map(this::error).orElse("");
  }

  /** Formats a payload. Returns empty if payloads are hidden. */
  public Optional<PayloadText> payload(byte[] body) {
    return hidesBodies ? Optional.empty() : Optional.of(PayloadText.of(body));
  }

  /** Formats the stored result of a handler, or of its call to another service. */
  public String result(String result) {
    return hidesBodies ? "Results are hidden here." : result;
  }
}
