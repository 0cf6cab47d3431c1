package dev.lanekeeper.worker.cli;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramCommand;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseOptions;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.worker.config.NameServerOptions;
import dev.lanekeeper.worker.config.PointInTime;
import dev.lanekeeper.worker.operate.outbox.TopicScanner.BrokerScan;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that reads a topic, and compares it with the outbox of a restored database. */
abstract class RestoredOutboxCommand extends ProgramCommand {
  private static final int CONNECTIONS = 2;

  @Mixin private DatabaseOptions database = new DatabaseOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  @Option(
      names = "--topic",
      paramLabel = "NAME",
      defaultValue = "ledger",
      description = "The topic to which the outbox sends. Default: ${DEFAULT-VALUE}.")
  private String topic = "ledger";

  @Option(
      names = "--since",
      paramLabel = "TIME",
      required = true,
      converter = PointInTime.Converter.class,
      description =
          "A time before the backup began, such as 02:30 or 2026-05-02T02:30Z. The topic is read from then on. For a resync, an earlier time only takes longer.")
  private @Nullable PointInTime since;

  @Mixin private NameServerOptions nameServerOptions = new NameServerOptions();

  /**
   * Runs the command.
   *
   * @throws IOException if the topic cannot be read
   */
  abstract ExitCode run(Jdbi jdbi, NameServers nameServers, String topic, Instant since)
      throws IOException;

  @Override
  public final Integer call() {
    NameServers nameServers = nameServerOptions.nameServers();
    try (Database open = Database.openShared(database.settings(CONNECTIONS, System.getenv()))) {
      new Schema(open).requireCurrent();
      Instant start = requireNonNull(since).before(ZonedDateTime.now(ZoneId.systemDefault()));
      return run(open.jdbi(), nameServers, topic, start).code();
    } catch (NotPossibleException refusal) {
      throw new ProgramException(ErrorCategory.DATA, refusal.getMessage(), refusal);
    } catch (IOException unavailable) {
      throw new ProgramException(
          ErrorCategory.UNAVAILABLE,
          "topic "
              + topic
              + " cannot be read ("
              + unavailable.getMessage()
              + "); nothing was changed",
          unavailable);
    }
  }

  /** Prints a result, and the brokers from which it was read. */
  final void print(Table table, List<BrokerScan> brokers) {
    table.print(out(), output.format());
    PrintWriter err = err();
    for (BrokerScan scan : brokers) {
      err.println(
          "read "
              + CountText.of(scan.messages(), "message")
              + " from broker "
              + scan.broker()
              + (scan.isComplete() ? "" : ", which may have deleted earlier ones"));
    }
  }
}
