package dev.lanekeeper.worker.operate;

import dev.lanekeeper.core.message.BodyText;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.ConsumerGroups;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.retention.DigestOwner;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.worker.store.ReportQueries;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Jdbi;

/**
 * Suggests other consumer groups and topics if the requested ones have no data. Takes no locks.
 * Thread-safe.
 */
public record KnownGroups(Jdbi jdbi) {
  private static final int MAX_SUGGESTIONS = 20;

  /** Returns a warning if no worker of the consumer group has used this database. */
  public Optional<String> unknownConsumerGroupWarning(String consumerGroup) {
    List<String> used = jdbi.withHandle(new ConsumerGroups()::used);
    if (used.contains(consumerGroup)
        || used.stream().map(ConsumerNames::groupOf).anyMatch(consumerGroup::equals)) {
      return Optional.empty();
    }
    String advice =
        used.isEmpty()
            ? "check --db"
            : "choose one with --group: "
                + used.stream().limit(MAX_SUGGESTIONS).collect(Collectors.joining(", "));
    return Optional.of(
        "warning: the database does not know the consumer group " + consumerGroup + "; " + advice);
  }

  /** Returns the consumer group of a database that knows exactly one. */
  public Optional<String> onlyConsumerGroup() {
    List<String> known =
        jdbi.withHandle(new ConsumerGroups()::usedOrPaused).stream()
            .map(ConsumerNames::groupOf)
            .distinct()
            .toList();
    return known.size() == 1 ? Optional.of(known.getFirst()) : Optional.empty();
  }

  /** Returns a note that lists other consumer groups, if this one has no message groups. */
  public Optional<String> noGroupsHint(String consumerGroup) {
    if (jdbi.withHandle(new ConsumerNames(consumerGroup)::names).stream()
        .anyMatch(name -> new ReportQueries(jdbi, name).hasGroups())) {
      return Optional.empty();
    }
    List<String> others =
        jdbi.withHandle(new ConsumerGroups()::withMessages).stream()
            .limit(MAX_SUGGESTIONS)
            .toList();
    List<String> parked =
        others.stream().filter(other -> new ReportQueries(jdbi, other).hasParkedGroups()).toList();
    String nothing = "no groups for " + consumerGroup;
    if (!parked.isEmpty()) {
      return Optional.of(nothing + "; parked groups exist for: " + String.join(", ", parked));
    }
    return Optional.of(
        others.isEmpty()
            ? nothing + ", nor for any other consumer group"
            : nothing + "; groups exist for: " + String.join(", ", others));
  }

  /**
   * Finds a message group by name.
   *
   * @param topic may be empty if only one topic has a group of this name
   * @throws NotPossibleException if the group is unknown or ambiguous
   */
  GroupKey find(String consumerGroup, Optional<String> topic, String name) {
    List<String> topics = new ReportQueries(jdbi, consumerGroup).topicsOf(name);
    if (topic.isPresent()) {
      GroupKey key = new GroupKey(consumerGroup, topic.get(), name);
      if (!topics.contains(topic.get())) {
        throw unknown(key);
      }
      return key;
    }
    if (topics.isEmpty()) {
      throw new NotPossibleException("group " + name + neverSeen(consumerGroup));
    }
    NotPossibleException.unless(
        topics.size() == 1,
        "several topics have a group "
            + name
            + "; choose one with --topic "
            + String.join(" or ", topics));
    return new GroupKey(consumerGroup, topics.getFirst(), name);
  }

  /**
   * Creates the exception for an unknown group. It lists the topics that have a group of this name,
   * and the first unsent events of that name.
   */
  public NotPossibleException unknown(GroupKey key) {
    return new NotPossibleException(
        key + neverSeen(key.consumerGroup()) + topicHint(key) + outboxHint(key) + limitHint(key));
  }

  private String neverSeen(String consumerGroup) {
    return " was never seen by consumer group "
        + consumerGroup
        + jdbi.withHandle(handle -> DigestOwner.detailsKeptSince(handle, consumerGroup))
            .map(_ -> ", or its details have expired")
            .orElse("");
  }

  private String limitHint(GroupKey key) {
    return jdbi.withHandle(handle -> GroupReport.deferralLimit(handle, key.consumerGroup()))
        .map(limit -> ". " + limit.summary() + ". " + BodyText.escape(limit.detail()))
        .orElse("");
  }

  private String outboxHint(GroupKey key) {
    return jdbi.withHandle(handle -> OutboxLookup.unsent(handle, key.name(), 1)).stream()
        .map(event ->
            "; waits in the outbox: "
                + event.describe()
                + event.problem().map(problem -> " (" + problem + ")").orElse(""))
        .map(BodyText::escape)
        .collect(Collectors.joining());
  }

  /**
   * Creates the exception for a group that is not parked. If the group exists only in other topics,
   * the message lists them.
   */
  public NotPossibleException notParked(GroupKey key) {
    return new NotPossibleException(key + " is not parked" + topicHint(key));
  }

  private String topicHint(GroupKey key) {
    List<String> topics = new ReportQueries(jdbi, key.consumerGroup()).topicsOf(key.name());
    return topics.isEmpty() || topics.contains(key.topic())
        ? ""
        : "; there is a group of this name with --topic " + String.join(" or ", topics);
  }
}
