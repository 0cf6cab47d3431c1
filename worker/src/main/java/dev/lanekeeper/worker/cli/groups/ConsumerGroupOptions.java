package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.Section;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.consumer.TopicConsumer;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseOptions;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.settings.Settings;
import dev.lanekeeper.worker.config.ReceiveOptions;
import dev.lanekeeper.worker.operate.CommandHints;
import dev.lanekeeper.worker.operate.KnownGroups;
import dev.lanekeeper.worker.store.ReportQueries;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The database, consumer group and topic of an operator's command; a picocli mixin. */
@InSection(Section.CONSUMER_GROUP)
public final class ConsumerGroupOptions {
  private static final int CONNECTIONS = 3;
  private static final String DEFAULT_TOPIC = "ledger";

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private DatabaseOptions database = new DatabaseOptions();

  @Option(
      names = "--group",
      paramLabel = "NAME",
      defaultValue = "ledger-worker",
      description =
          "The consumer group. Without this option, commands that only read take the only one of the database. Default: ${DEFAULT-VALUE}.")
  private String consumerGroup = "ledger-worker";

  @Option(
      names = "--topic",
      paramLabel = "NAME",
      defaultValue = DEFAULT_TOPIC,
      description =
          "The topic, or several separated by commas. Default: all topics of the consumer group, or ${DEFAULT-VALUE} if it has none yet.")
  private String topic = DEFAULT_TOPIC;

  /** A callback that uses the open database. */
  public interface DatabaseCallback<T> {
    T apply(Database database) throws Exception;
  }

  public String consumerGroup() {
    return consumerGroup;
  }

  /** Returns the selected topics of the consumer group; at least one. */
  public List<TopicConsumer> topics(Jdbi jdbi) {
    String group = ConsumerNames.groupOf(consumerGroup);
    List<TopicConsumer> known = jdbi.withHandle(new ConsumerNames(group)::topics);
    if (!group.equals(consumerGroup)) {
      List<TopicConsumer> named =
          known.stream().filter(each -> each.name().equals(consumerGroup)).toList();
      NotPossibleException.unless(
          !named.isEmpty(),
          "the database does not know " + consumerGroup + "; see 'worker.jar status --all'");
      return named;
    }
    if (hasExplicitTopic()) {
      return ReceiveOptions.split(topic).stream().map(name -> named(name, known)).toList();
    }
    return known.isEmpty() ? List.of(new TopicConsumer(group, DEFAULT_TOPIC)) : known;
  }

  private TopicConsumer named(String name, List<TopicConsumer> known) {
    // A topic that has left the group's own name has its current rows under its further name.
    Optional<TopicConsumer> found =
        known.stream().filter(each -> each.topic().equals(name)).reduce((_, later) -> later);
    NotPossibleException.unless(
        found.isPresent() || hasOneName(known),
        "consumer group "
            + consumerGroup
            + " has no topic "
            + name
            + "; choose one with --topic "
            + choices(known));
    return found.orElse(new TopicConsumer(consumerGroup, name));
  }

  private boolean hasOneName(List<TopicConsumer> known) {
    return known.stream().allMatch(each -> each.name().equals(consumerGroup));
  }

  private static String choices(List<TopicConsumer> topics) {
    return topics.stream().map(TopicConsumer::topic).collect(Collectors.joining(" or "));
  }

  /** Returns the names under which the selected topics are stored; at least one. */
  public List<String> names(Jdbi jdbi) {
    return topics(jdbi).stream().map(TopicConsumer::name).distinct().toList();
  }

  /**
   * Returns the only selected topic that has something, or the first topic if none has it.
   *
   * @param what the thing that the operator has named, such as "a group order-17"
   * @throws NotPossibleException if several topics have it
   */
  public TopicConsumer topicWith(Jdbi jdbi, String what, Predicate<TopicConsumer> has) {
    return topicWith(topics(jdbi), what, has);
  }

  /** Does the same with a result of {@link #topics}. */
  static TopicConsumer topicWith(
      List<TopicConsumer> all, String what, Predicate<TopicConsumer> has) {
    List<TopicConsumer> found = all.size() == 1 ? all : all.stream().filter(has).toList();
    NotPossibleException.unless(
        found.size() <= 1,
        "several topics have " + what + "; choose one with --topic " + choices(found));
    return found.isEmpty() ? all.getFirst() : found.getFirst();
  }

  /**
   * Returns the only selected topic.
   *
   * @throws NotPossibleException if there are several
   */
  public TopicConsumer onlyTopic(Jdbi jdbi) {
    return topicWith(jdbi, "the consumer group " + consumerGroup, _ -> true);
  }

  /** Returns whether the consumer group was set explicitly. */
  public boolean hasExplicitConsumerGroup(CommandSpec command) {
    return isSet(command, "--group");
  }

  /** Returns whether a topic was set. */
  boolean hasExplicitTopic() {
    return isSet(spec.commandLine().getCommandSpec(), "--topic");
  }

  /**
   * Returns whether an option was set on the command line, by an environment variable or in the
   * settings file.
   */
  static boolean isSet(CommandSpec command, String name) {
    OptionSpec option = command.findOption(name);
    return command.commandLine().getParseResult().hasMatchedOption(option)
        || (command.defaultValueProvider() instanceof Settings settings
            && settings.find(option).isPresent());
  }

  /** Returns the key of a message group, in the selected topic that has a group of this name. */
  GroupKey key(Jdbi jdbi, String name) {
    return topicWith(
            jdbi,
            "a group " + name,
            each -> new ReportQueries(jdbi, each.name()).topicsOf(name).contains(each.topic()))
        .key(name);
  }

  /**
   * Returns a builder of the shell commands that are suggested to the operator. They use the
   * running command's database.
   */
  public CommandHints hints(CommandSpec command) {
    return CommandPrefix.hints(command, database);
  }

  /**
   * Runs a read-only callback, after printing the database's name to standard error. Without {@code
   * --group}, selects the database's only consumer group.
   *
   * @throws ProgramException if the database fails or the operation is refused
   */
  public <T> T read(CommandSpec command, DatabaseCallback<T> callback) throws Exception {
    return runForAll(open -> {
      PrintWriter err = command.commandLine().getErr();
      err.println("reading " + Database.nameOf(database.url()));
      KnownGroups known = new KnownGroups(open.reading());
      if (!hasExplicitConsumerGroup(command)) {
        known.onlyConsumerGroup().ifPresent(only -> select(only, err));
      }
      known.noGroupsHint(consumerGroup).ifPresent(err::println);
      return callback.apply(open);
    });
  }

  /**
   * Opens the database, warns if the consumer group is unknown, and runs the callback. If a running
   * worker has an embedded database open, the connection goes through that worker.
   *
   * @throws ProgramException if the database fails or the operation is refused
   */
  public <T> T run(DatabaseCallback<T> callback) throws Exception {
    return run(CONNECTIONS, callback);
  }

  /** Runs the callback with a connection pool of the given size. */
  public <T> T run(int connections, DatabaseCallback<T> callback) throws Exception {
    return runForAll(
        connections,
        open -> {
          PrintWriter err = spec.commandLine().getErr();
          new KnownGroups(open.reading())
              .unknownConsumerGroupWarning(consumerGroup)
              .ifPresent(err::println);
          err.flush();
          return callback.apply(open);
        });
  }

  /** Runs a callback for all consumer groups, without checking that the selected one exists. */
  public <T> T runForAll(DatabaseCallback<T> callback) throws Exception {
    return runForAll(CONNECTIONS, callback);
  }

  /** Runs a callback for all consumer groups, with a connection pool of the given size. */
  public <T> T runForAll(int connections, DatabaseCallback<T> callback) throws Exception {
    try (Database open = Database.openShared(database.settings(connections, System.getenv()))) {
      new Schema(open).requireCurrent();
      return callback.apply(open);
    } catch (NotPossibleException notPossible) {
      throw new ProgramException(ErrorCategory.DATA, notPossible.getMessage(), notPossible);
    } catch (JdbiException failure) {
      throw new ProgramException(
          ErrorCategory.TEMPORARY,
          "the database failed ("
              + ErrorText.brief(failure)
              + "). Finished steps are kept, and the rest was rolled back. Run the command again",
          failure);
    }
  }

  private void select(String only, PrintWriter err) {
    if (!only.equals(consumerGroup)) {
      consumerGroup = only;
      err.println("using --group " + only + ", the only consumer group of this database");
    }
  }
}
