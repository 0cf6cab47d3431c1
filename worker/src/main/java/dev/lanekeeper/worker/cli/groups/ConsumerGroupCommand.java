package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.MessageQueries;
import dev.lanekeeper.core.store.consumer.TopicConsumer;
import dev.lanekeeper.core.store.effect.EffectRow;
import dev.lanekeeper.engine.internal.operate.DeadLetters;
import dev.lanekeeper.engine.internal.operate.EffectSearch;
import dev.lanekeeper.program.ProgramCommand;
import dev.lanekeeper.worker.operate.CommandHints;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Jdbi;
import picocli.CommandLine.Mixin;

/** A command that works on the database of one consumer group. */
public abstract class ConsumerGroupCommand extends ProgramCommand {
  /** The limit of a list whose rows grow with the messages that succeed. */
  private static final int MAX_ROUTINE_ROWS = 10_000;

  @Mixin protected ConsumerGroupOptions groupOptions = new ConsumerGroupOptions();

  protected final String consumerGroup() {
    return groupOptions.consumerGroup();
  }

  /** Returns the commands to suggest, with this command's connection options. */
  protected final CommandHints hints() {
    return groupOptions.hints(spec);
  }

  /** Runs a query that takes no locks, after the notes that each report prints. */
  protected final <T> T read(Function<Jdbi, T> query) throws Exception {
    return groupOptions.read(spec, database -> query.apply(database.reading()));
  }

  /** Changes the database, and returns the result of the change. */
  protected final <T> T change(Function<Jdbi, T> change) throws Exception {
    return groupOptions.run(database -> change.apply(database.jdbi()));
  }

  /** Runs a query for each name under which the selected topics are stored, and joins the rows. */
  protected final <T> List<T> readEach(BiFunction<Jdbi, String, List<T>> query) throws Exception {
    return read(jdbi ->
        groupOptions.names(jdbi).stream()
            .flatMap(name -> query.apply(jdbi, name).stream())
            .toList());
  }

  /** A query for the first rows of a stored name. */
  interface LimitedQuery<T> {
    List<T> first(Jdbi jdbi, String name, int rows);
  }

  /**
   * Reads like {@link #readEach}, and warns if rows are left out.
   *
   * @param isRoutine whether the rows grow with the messages that succeed, and can be millions.
   *     Only such a list has a limit
   */
  final <T> List<T> readList(boolean isRoutine, LimitedQuery<T> query) throws Exception {
    if (!isRoutine) {
      return readEach((jdbi, name) -> query.first(jdbi, name, Integer.MAX_VALUE));
    }
    return readEach((jdbi, name) -> {
      List<T> rows = query.first(jdbi, name, MAX_ROUTINE_ROWS + 1);
      if (rows.size() <= MAX_ROUTINE_ROWS) {
        return rows;
      }
      err()
          .println(
              "warning: the list is not complete: it has only the oldest "
                  + MAX_ROUTINE_ROWS
                  + " rows of "
                  + name
                  + ". A list of the default states has no limit");
      return rows.subList(0, MAX_ROUTINE_ROWS);
    });
  }

  /** Returns the dead letter of the given name, in the selected topic that has one. */
  final Optional<DeadLetters.DeadLetter> findDeadLetter(Jdbi jdbi, String name) {
    return findDeadLetter(jdbi, groupOptions.topics(jdbi), name);
  }

  /** Does the same with the selected topics, which a command for many names reads only once. */
  static Optional<DeadLetters.DeadLetter> findDeadLetter(
      Jdbi jdbi, List<TopicConsumer> topics, String name) {
    Function<TopicConsumer, Optional<DeadLetters.DeadLetter>> find =
        topic -> new DeadLetters(jdbi).find(topic.name(), topic.topic(), name);
    return find.apply(
        ConsumerGroupOptions.topicWith(
            topics, "a dead letter " + name, topic -> find.apply(topic).isPresent()));
  }

  final ProgramException unknownDeadLetter(Jdbi jdbi, String name) {
    List<TopicConsumer> topics = groupOptions.topics(jdbi);
    String allTopics = topics.stream().map(TopicConsumer::topic).collect(Collectors.joining(","));
    GroupKey key = new GroupKey(topics.getFirst().name(), allTopics, "");
    return new ProgramException(
        ErrorCategory.DATA,
        "no dead letter \"" + name + "\"; see: " + hints().topic("dead-letters list", key));
  }

  /** Returns the effect whose idempotency key has the given prefix, in any selected topic. */
  final EffectRow findEffect(Jdbi jdbi, String prefix) {
    TopicConsumer topic =
        groupOptions.topicWith(
            jdbi,
            "an effect whose key begins with " + prefix,
            each ->
                new MessageQueries(jdbi, each.name())
                    .effectsByKey(prefix).stream()
                        .anyMatch(effect -> effect.group().topic().equals(each.topic())));
    return new EffectSearch(jdbi).find(topic.name(), prefix);
  }
}
