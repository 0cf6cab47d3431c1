package dev.lanekeeper.worker.console;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.message.IdText;
import dev.lanekeeper.core.store.consumer.Condition;
import dev.lanekeeper.core.store.held.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;

/** Formats values for pages. Stateless. */
public final class Text {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private Text() {}

  /** Formats a duration in its largest unit. */
  public static String age(Duration age) {
    if (age.toDays() > 1) {
      return age.toDays() + " days";
    }
    if (age.toHours() > 1) {
      return age.toHours() + " h";
    }
    return age.toMinutes() > 0 ? age.toMinutes() + " min" : Math.max(0, age.toSeconds()) + " s";
  }

  static String age(Instant since, Instant now) {
    return age(Duration.between(since, now));
  }

  /** Formats a time in UTC, to the second. */
  public static String time(Instant time) {
    return TIME.format(time);
  }

  /** Formats a time in ISO 8601. */
  public static String isoTime(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /** Formats a number with a thin space between thousands. */
  public static String number(long number) {
    return String.format(Locale.ROOT, "%,d", number).replace(',', '\u202f');
  }

  /** Formats a dedup key, and decodes its percent-encoded non-ASCII characters. */
  public static String id(DedupKey key) {
    return IdText.readable(key.toString());
  }

  /**
   * Returns the CSS class that colors a consumer group's health condition as good, warning or bad.
   */
  public static String cssClass(Condition condition) {
    if (condition.kind() == Condition.Kind.UNKNOWN
        || condition.kind() == Condition.Kind.PAUSED
        || condition.kind() == Condition.Kind.DIFFERENT_HANDLERS) {
      return "warn";
    }
    return condition.isProblem() ? "bad" : "good";
  }

  /** Describes why a group is blocked or a message is held. */
  public static String reason(String label) {
    return switch (label) {
      case "early" -> "waits for an earlier message";
      case "behind" -> "waits for its group";
      case "attempts" -> "all attempts failed";
      case "rejected" -> "rejected by the handler";
      case "conflict" -> "conflicts with an earlier message";
      case "misrouted" -> "belongs to another group";
      case "reordered" -> "overtaken by a later message";
      case "ended" -> "its group had ended";
      case "gap" -> "a message is missing";
      case "replaced" -> "replaced by a corrected message";
      case "partly applied" -> "may be partly applied";
      case "unknown effect" -> "unknown whether its effect happened";
      case "operator" -> "paused by an operator";
      default -> label;
    };
  }

  /** Returns the parking reasons by which the search page can filter groups. */
  public static List<Reason> reasons() {
    return List.of(
        Reason.ATTEMPTS,
        Reason.REJECTED,
        Reason.CONFLICT,
        Reason.GAP,
        Reason.MISROUTED,
        Reason.REORDERED,
        Reason.PARTLY_APPLIED,
        Reason.UNKNOWN_EFFECT);
  }

  /** Replaces the hyphens and underscores of a label with spaces. */
  public static String humanize(String label) {
    return label.replace('-', ' ').replace('_', ' ');
  }
}
