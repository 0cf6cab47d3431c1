package dev.lanekeeper.worker.console;

import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.engine.internal.store.BlockedSearch;
import dev.lanekeeper.program.settings.DurationConverter;
import io.javalin.http.BadRequestResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The unparsed fields of the search form for message groups. Each may be empty. Immutable.
 *
 * @param after the paging cursor of a search by error: only groups that became blocked (waiting,
 *     parked or paused) after this time are searched
 * @param showsMore whether the user has asked for more rows than the default
 */
public record GroupQuery(
    String name,
    String state,
    String reason,
    String error,
    String age,
    String after,
    boolean showsMore) {
  /** Keeps the time that a search computes within the timestamps of every database. */
  private static final int MAX_AGE_DAYS = 36_500;

  private static final Set<GroupState> BLOCKED =
      EnumSet.of(GroupState.WAITING, GroupState.PARKED, GroupState.PAUSED);

  /** Reads the search from query or form parameters. */
  static GroupQuery of(Function<String, @Nullable String> parameters) {
    UnaryOperator<String> text =
        name -> Optional.ofNullable(parameters.apply(name)).orElse("").strip();
    return new GroupQuery(
        text.apply("name"),
        text.apply("state"),
        text.apply("reason"),
        Optional.ofNullable(parameters.apply("error")).filter(error -> !error.isBlank()).orElse(""),
        text.apply("age"),
        text.apply("after"),
        text.apply("show").equals("more"));
  }

  /** Returns the URL of the same search with more rows. */
  public String more() {
    return address() + "&after=" + Links.encoded(after) + "&show=more";
  }

  /** Returns the URL of this search for groups that were blocked after a time. */
  public String after(Instant time) {
    return address() + "&after=" + time;
  }

  private String address() {
    return "groups?name="
        + Links.encoded(name)
        + "&state="
        + Links.encoded(state)
        + "&reason="
        + Links.encoded(reason)
        + "&error="
        + Links.encoded(error)
        + "&age="
        + Links.encoded(age);
  }

  public boolean isEmpty() {
    return (name + state + reason + error + age).isEmpty();
  }

  BlockedSearch.Filter filter() {
    return new BlockedSearch.Filter(
        states(),
        nonEmpty(reason),
        nonEmpty(error),
        nonEmpty(age).map(GroupQuery::duration),
        nonEmpty(name),
        Optional.empty());
  }

  /**
   * Returns whether this is a search by error text without a group name. No index supports such a
   * search, so each page scans only the groups that were blocked within one time range.
   */
  boolean isSearchedByPeriod() {
    return !error.isEmpty() && name.isEmpty();
  }

  Instant startTime() {
    try {
      return after.isEmpty() ? Instant.EPOCH : Instant.parse(after);
    } catch (DateTimeParseException noTime) {
      throw new BadRequestResponse("\"" + after + "\" is not a time");
    }
  }

  /** Returns the states to search. A search by name includes groups that are not blocked. */
  private Set<GroupState> states() {
    if (state.isEmpty()) {
      return name.isEmpty() ? BLOCKED : EnumSet.allOf(GroupState.class);
    }
    return Arrays.stream(GroupState.values())
        .filter(each -> each.label().equals(state))
        .findFirst()
        .map(Set::of)
        .orElseThrow(() -> new BadRequestResponse("no state of a group: " + state));
  }

  static Duration duration(String age) {
    Duration duration;
    try {
      duration = new DurationConverter().convert(age);
    } catch (RuntimeException noDuration) {
      throw new BadRequestResponse("\"" + age + "\" is not a duration; write 30s, 10m or 2h");
    }
    if (duration.toDays() > MAX_AGE_DAYS) {
      throw new BadRequestResponse(
          "\"" + age + "\" is too long; write " + MAX_AGE_DAYS + "d at most");
    }
    return duration;
  }

  private static Optional<String> nonEmpty(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }
}
