package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.engine.internal.message.ErrorText;
import dev.lanekeeper.engine.internal.operate.CommandHints;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.schema.Schema;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseOptions;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import dev.lanekeeper.program.settings.Settings;
import dev.lanekeeper.worker.operate.KnownGroups;
import java.io.PrintWriter;
import java.util.Optional;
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

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private DatabaseOptions database = new DatabaseOptions();

  @Option(
      names = "--group",
      paramLabel = "NAME",
      defaultValue = "ledger-worker",
      description = "The consumer group. Default: ${DEFAULT-VALUE}.")
  private String consumerGroup = "ledger-worker";

  @Option(
      names = "--topic",
      paramLabel = "NAME",
      defaultValue = "ledger",
      description = "The topic. Default: ${DEFAULT-VALUE}.")
  private String topic = "ledger";

  /** A callback that uses the open database. */
  public interface DatabaseCallback<T> {
    T apply(Database database) throws Exception;
  }

  public String consumerGroup() {
    return consumerGroup;
  }

  public String topic() {
    return topic;
  }

  /** Returns whether the consumer group was set explicitly. */
  public boolean hasExplicitConsumerGroup(CommandSpec command) {
    return isSet(command, "--group");
  }

  /** Returns the topic if it was set explicitly. */
  Optional<String> explicitTopic(CommandSpec command) {
    return isSet(command, "--topic") ? Optional.of(topic) : Optional.empty();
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

  /** Returns the key of a message group in the selected consumer group and topic. */
  GroupKey key(String name) {
    return new GroupKey(consumerGroup, topic, name);
  }

  /**
   * Returns a builder of the shell commands that are suggested to the operator. They use the
   * running command's database.
   */
  public CommandHints hints(CommandSpec command) {
    return CommandPrefix.hints(command, database);
  }

  /**
   * Runs a read-only callback, after printing the database's name to standard error.
   *
   * @throws ProgramException if the database fails or the operation is refused
   */
  public <T> T read(CommandSpec command, DatabaseCallback<T> callback) throws Exception {
    return runForAll(
        open -> {
          printNotes(command, database, open, consumerGroup);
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
      throw new ProgramException(ExitCode.DATA, notPossible.getMessage(), notPossible);
    } catch (JdbiException failure) {
      throw new ProgramException(
          ExitCode.TEMPORARY,
          "the database failed ("
              + ErrorText.brief(failure)
              + "). Finished steps are kept, and the rest was rolled back. Run the command again",
          failure);
    }
  }

  /**
   * Prints the database's name. If the consumer group has no data, also lists the consumer groups
   * that do.
   */
  public static void printNotes(
      CommandSpec command, DatabaseOptions options, Database open, String consumerGroup) {
    PrintWriter err = command.commandLine().getErr();
    err.println("reading " + Database.nameOf(options.url()));
    new KnownGroups(open.reading()).noGroupsHint(consumerGroup).ifPresent(err::println);
  }
}
