package dev.lanekeeper.core.store.consumer;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jdbi.v3.core.Handle;

/**
 * Finds the names under which the topics of one consumer group are stored, in the column {@code
 * consumer_group} of every table. One topic has the group's own name, and each other topic has the
 * <em>qualified</em> name {@code GROUP@TOPIC}, which RocketMQ allows for no group. The database
 * decides, so the order of the configured topics does not matter. Thread-safe.
 *
 * <p>A name is recorded as the rule {@code topic}.
 */
public record ConsumerNames(String group) {
  private static final char SEPARATOR = '@';

  private static final String RECORDED_NAMES =
      "select consumer_group from consumer_rule where name = 'topic'";

  private static final String NAMES_OF_WORKERS = "select distinct consumer_group from worker";

  static final String RECORDED_TOPIC =
      "select setting from consumer_rule where consumer_group = :consumer_group and name = 'topic'";

  private static final String TOPIC_OF_LATEST_WORKER =
      """
      select topic
        from worker
       where consumer_group = :consumer_group
       order by heartbeat_at desc
       fetch first 1 row only
      """;

  /** Returns the RocketMQ consumer group of a stored name. */
  public static String groupOf(String name) {
    int separator = name.indexOf(SEPARATOR);
    return separator < 0 ? name : name.substring(0, separator);
  }

  /** Returns {@code GROUP@TOPIC}. */
  public static String qualified(String group, String topic) {
    return group + SEPARATOR + topic;
  }

  /** Returns the topic of a stored name, or empty if no worker has used the name. */
  public static Optional<String> topicOf(Handle handle, String name) {
    ConsumerNames names = new ConsumerNames(groupOf(name));
    return name.equals(names.group) ? names.ownTopic(handle) : Optional.of(names.suffix(name));
  }

  /** Returns the topic of a stored name, or empty if its consumer group has only one name. */
  public static Optional<String> distinguishingTopic(Handle handle, String name) {
    return new ConsumerNames(groupOf(name)).qualifiedNames(handle).isEmpty()
        ? Optional.empty()
        : topicOf(handle, name);
  }

  /** Returns the names of the group's topics, or its own name if it has none. */
  public List<String> names(Handle handle) {
    List<String> names = topics(handle).stream().map(TopicConsumer::name).distinct().toList();
    return names.isEmpty() ? List.of(group) : names;
  }

  /**
   * Returns the group's topics. Several have the group's own name if a group with one topic has
   * moved to another.
   */
  public List<TopicConsumer> topics(Handle handle) {
    Set<String> own = new TreeSet<>(new ConsumerGroups().topics(handle, group));
    ownTopic(handle).ifPresent(own::add);
    List<TopicConsumer> topics = new ArrayList<>();
    own.forEach(topic -> topics.add(new TopicConsumer(group, topic)));
    qualifiedNames(handle).forEach(name -> topics.add(new TopicConsumer(name, suffix(name))));
    topics.removeIf(each -> isRemoved(handle, each.name(), each.topic()));
    return topics;
  }

  private static boolean isRemoved(Handle handle, String name, String topic) {
    return new RemovedTopics(name).list(handle).contains(topic);
  }

  /** Returns the name that a {@link TopicRegistration} would assign now. */
  public String find(Handle handle, String topic, Collection<String> configured) {
    Set<String> assigned = qualifiedNames(handle);
    String name = qualified(group, topic);
    if (assigned.contains(name)) {
      return name;
    }
    if (configured.size() == 1
        && assigned.stream().allMatch(other -> isRemoved(handle, other, suffix(other)))) {
      // The events may have moved to another topic, so the inbox must still recognize them.
      return group;
    }
    Set<String> inUse = topicsUnderOwnName(handle);
    inUse.removeIf(
        other -> !configured.contains(other) || assigned.contains(qualified(group, other)));
    if (inUse.size() > 1) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          "consumer group "
              + group
              + " has received the topics "
              + String.join(" and ", inUse)
              + " with one inbox, so it cannot receive them at the same time;"
              + " use another consumer group for one of them");
    }
    String owner =
        inUse.stream().findAny().or(() -> ownTopic(handle)).orElse(Collections.min(configured));
    return owner.equals(topic) ? group : name;
  }

  private Set<String> topicsUnderOwnName(Handle handle) {
    Set<String> topics = new TreeSet<>(new ConsumerGroups().topics(handle, group));
    new WorkerRows()
        .list(handle, group).stream()
            .filter(WorkerRow::isAlive)
            .forEach(worker -> topics.add(worker.identity().topic()));
    return topics;
  }

  /** Returns the topic that last had the group's own name, in this or an earlier version. */
  Optional<String> ownTopic(Handle handle) {
    return topic(handle, RECORDED_TOPIC, group)
        .or(() -> topic(handle, TOPIC_OF_LATEST_WORKER, group))
        .or(() -> new ConsumerGroups().topics(handle, group).stream().findFirst());
  }

  /**
   * Returns the group's names of the form {@code GROUP@TOPIC}. Also reads the rows of workers,
   * because a restore from an older backup can lose the record of a name that is in use.
   */
  private Set<String> qualifiedNames(Handle handle) {
    Set<String> names = new TreeSet<>();
    for (String query : List.of(RECORDED_NAMES, NAMES_OF_WORKERS)) {
      names.addAll(handle.createQuery(query).mapTo(String.class).list());
    }
    names.removeIf(name -> !name.startsWith(group + SEPARATOR));
    return names;
  }

  private String suffix(String qualifiedName) {
    return qualifiedName.substring(group.length() + 1);
  }

  static Optional<String> topic(Handle handle, String query, String name) {
    return handle.createQuery(query).bind("consumer_group", name).mapTo(String.class).findOne();
  }
}
