package dev.lanekeeper.core.telemetry;

import dev.lanekeeper.api.internal.JsonTrees;
import dev.lanekeeper.core.lane.LaneView;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.deferred.DeferredGroup;
import dev.lanekeeper.core.store.group.LongestBlockedGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The groups whose next message has waited longest, longest wait first. Includes messages in this
 * worker and messages held in the database. It names no message group, because the monitoring port
 * serves it without a sign-in. Immutable.
 */
public record HeadOfLine(List<Head> heads) {
  private static final String RUNNING = "running";
  private static final String RETRYING = "retrying";
  private static final String DEFERRED = "deferred";

  /** The maximum number of groups in the list. */
  public static final int MAX_GROUPS = 50;

  /**
   * A group's first unfinished message.
   *
   * @param state {@code running}, {@code retrying}, {@code deferred}, or the group's state, such as
   *     {@code parked}, if the message is held
   * @param attempt the current or next attempt; for a held message, the attempts so far
   * @param nextTry the time until the next attempt, if one is scheduled
   * @param behind the number of messages that wait behind this one
   * @param deferred the number of deferred messages of the group
   */
  public record Head(
      String consumerGroup,
      String topic,
      String state,
      Duration waited,
      int attempt,
      Optional<Duration> nextTry,
      long behind,
      int deferred) {

    /** Returns true if a worker is processing the message, and false if it is held or deferred. */
    public boolean isInProgress() {
      return state.equals(RUNNING) || state.equals(RETRYING);
    }

    private static Head ofDeferred(DeferredGroup group) {
      return new Head(
          group.key().consumerGroup(),
          group.key().topic(),
          DEFERRED,
          group.oldest(),
          0,
          Optional.empty(),
          group.messages() - 1L,
          group.messages());
    }

    /**
     * Returns a copy that includes the group's deferred messages. The waiting time is at least the
     * age of the oldest deferred message, because the time spent on the current message would
     * understate the delay of a busy group.
     */
    private Head withDeferred(Head stored) {
      return new Head(
          consumerGroup,
          topic,
          state,
          Collections.max(List.of(waited, stored.waited)),
          attempt,
          nextTry,
          isInProgress() ? Math.max(behind, stored.behind) : behind + stored.deferred,
          stored.deferred);
    }

    private static Head ofLane(LaneView lane) {
      return new Head(
          lane.key().consumerGroup(),
          lane.key().topic(),
          lane.nextTry().isPresent() ? RETRYING : RUNNING,
          lane.waited(),
          lane.attempt(),
          lane.nextTry(),
          lane.behind(),
          0);
    }

    private static Head held(LongestBlockedGroup group) {
      return new Head(
          group.key().consumerGroup(),
          group.key().topic(),
          group.state().label().toLowerCase(Locale.ROOT),
          group.waited(),
          group.attempts(),
          Optional.empty(),
          group.held() - 1,
          0);
    }
  }

  public HeadOfLine {
    heads = List.copyOf(heads);
  }

  /** Merges this worker's lanes with the groups that have held or deferred messages. */
  public static HeadOfLine of(
      List<LaneView> lanes, List<LongestBlockedGroup> held, List<DeferredGroup> deferred) {
    Map<GroupKey, Head> heads = new LinkedHashMap<>();
    lanes.forEach(lane -> heads.put(lane.key(), Head.ofLane(lane)));
    held.forEach(group -> heads.put(group.key(), Head.held(group)));
    deferred.forEach(group -> heads.merge(group.key(), Head.ofDeferred(group), Head::withDeferred));
    return longest(heads.values().stream());
  }

  /** Returns the groups that have waited longest among the given ones. */
  public static HeadOfLine longest(Stream<Head> heads) {
    return new HeadOfLine(
        heads.sorted(Comparator.comparing(Head::waited).reversed()).limit(MAX_GROUPS).toList());
  }

  /** Parses the output of {@link #json}. */
  public static HeadOfLine read(String json) {
    List<Head> heads = new ArrayList<>();
    for (JsonNode group : JsonTrees.STANDARD.read(json).path("groups")) {
      heads.add(
          new Head(
              group.path("consumer_group").asString(""),
              group.path("topic").asString(),
              group.path("state").asString(),
              seconds(group.path("waited_seconds")),
              group.path("attempt").asInt(),
              group.has("next_try_seconds")
                  ? Optional.of(seconds(group.path("next_try_seconds")))
                  : Optional.empty(),
              group.path("behind").asLong(),
              group.path("deferred").asInt(0)));
    }
    return new HeadOfLine(heads);
  }

  private static Duration seconds(JsonNode number) {
    return Duration.ofMillis(Math.round(number.asDouble() * 1000));
  }

  /** Serializes the list for the HTTP API. */
  public String json() {
    ObjectNode root = JsonNodeFactory.instance.objectNode();
    ArrayNode groups = root.putArray("groups");
    for (Head head : heads) {
      ObjectNode group = groups.addObject();
      group.put("consumer_group", head.consumerGroup());
      group.put("topic", head.topic());
      group.put("state", head.state());
      group.put("waited_seconds", head.waited().toMillis() / 1000.0);
      group.put("attempt", head.attempt());
      head.nextTry().ifPresent(next -> group.put("next_try_seconds", next.toMillis() / 1000.0));
      group.put("behind", head.behind());
      group.put("deferred", head.deferred());
    }
    return JsonTrees.STANDARD.text(root) + "\n";
  }
}
