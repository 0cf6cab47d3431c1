package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.engine.internal.operate.CommandHints;
import dev.lanekeeper.program.ProgramCommand;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jdbi.v3.core.Jdbi;
import picocli.CommandLine.Mixin;

/** A command that works on the database of one consumer group. */
public abstract class ConsumerGroupCommand extends ProgramCommand {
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

  /** Changes the database, and prints the given result. */
  protected final int change(Consumer<Jdbi> change, String result) throws Exception {
    return change(
        jdbi -> {
          change.accept(jdbi);
          return succeed(result);
        });
  }
}
