package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramException;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseOptions;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import dev.lanekeeper.program.settings.Settings;
import dev.lanekeeper.worker.database.Schema;
import dev.lanekeeper.worker.message.ErrorText;
import dev.lanekeeper.worker.operate.CommandHints;
import dev.lanekeeper.worker.operate.NotPossibleException;
import dev.lanekeeper.worker.store.GroupKey;
import java.util.Optional;
import org.jdbi.v3.core.JdbiException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** The database and the consumer group that an operator looks at; a picocli mixin. */
@InSection(Section.CONSUMER_GROUP)
public final class Session {
  private static final int CONNECTIONS = 3;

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

  /** What is done with the open database. */
  public interface Work<T> {
    T with(Database database) throws Exception;
  }

  public String consumerGroup() {
    return consumerGroup;
  }

  public String topic() {
    return topic;
  }

  /** The topic that was named, in whatever way; empty if the default is used. */
  Optional<String> namedTopic(CommandSpec running) {
    return isNamed(running, "--topic") ? Optional.of(topic) : Optional.empty();
  }

  /** Whether an option was given in whatever way, and has not just its default. */
  static boolean isNamed(CommandSpec running, String name) {
    OptionSpec option = running.findOption(name);
    return running.commandLine().getParseResult().hasMatchedOption(option)
        || (running.defaultValueProvider() instanceof Settings settings
            && settings.find(option).isPresent());
  }

  /** A message group of the consumer group and topic. */
  GroupKey key(String name) {
    return new GroupKey(consumerGroup, topic, name);
  }

  /** Commands that reach the same database as the one that runs. */
  public CommandHints hints(CommandSpec running) {
    return ShownCommands.hints(running, database);
  }

  /**
   * Opens the database for a command that only reads, names it on standard error, and does the
   * work.
   *
   * @throws ProgramException in place of what an operator can expect to go wrong
   */
  public <T> T read(CommandSpec running, Work<T> work) throws Exception {
    return run(
        open -> {
          Remarks.print(running, database, open, consumerGroup);
          return work.with(open);
        });
  }

  /**
   * Opens the database, beside its worker where one runs, and does the work.
   *
   * @throws ProgramException in place of what an operator can expect to go wrong
   */
  public <T> T run(Work<T> work) throws Exception {
    return run(CONNECTIONS, work);
  }

  /** Does the same with more connections, for work that does several things at once. */
  public <T> T run(int connections, Work<T> work) throws Exception {
    try (Database open = Database.openShared(database.settings(connections, System.getenv()))) {
      new Schema(open).requireCurrent();
      return work.with(open);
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
}
