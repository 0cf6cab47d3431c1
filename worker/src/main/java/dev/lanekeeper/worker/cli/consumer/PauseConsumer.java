package dev.lanekeeper.worker.cli.consumer;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.core.schedule.Deadline;
import dev.lanekeeper.core.store.consumer.ConsumerPause;
import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import dev.lanekeeper.engine.internal.operate.ConsumerStatus;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramCommand;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.settings.DurationConverter;
import dev.lanekeeper.worker.cli.groups.OperatorOptions;
import dev.lanekeeper.worker.config.PointInTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Pauses all workers of a consumer group. */
@Command(
    name = "pause",
    description = {
      "Pause all workers of a consumer group, for example to stop the database.",
      "",
      "The workers finish the messages that they are processing, and return the others to the broker. Then they close their idle database connections, but still poll for the end of the pause. Workers that start during the pause stay paused too."
    },
    exitCodeList = {
      "0:All workers have stopped processing.",
      "75:A worker has not confirmed the pause after --wait."
    },
    footer = {
      "  java -jar worker.jar pause --reason \"PostgreSQL update\"",
      "  java -jar worker.jar pause --group shop --for 10m --reason \"new disk\""
    })
public final class PauseConsumer extends ProgramCommand {

  @Mixin private ConsumerSelection selection = new ConsumerSelection();
  @Mixin private OperatorOptions operator = new OperatorOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  @ArgGroup private End end = new End();

  @Option(
      names = "--wait",
      paramLabel = "DURATION",
      defaultValue = "30s",
      converter = DurationConverter.class,
      description =
          "How long to wait until the workers have finished their messages. Default: ${DEFAULT-VALUE}.")
  private Duration wait = Duration.ofSeconds(30);

  /** The options that end the pause automatically. */
  static final class End {
    @Option(
        names = "--until",
        paramLabel = "TIME",
        converter = PointInTime.Converter.class,
        description =
            "The workers continue at this time, such as 14:30 or 2026-05-02T14:30Z. Default: when you run 'resume'.")
    private @Nullable PointInTime until;

    @Option(
        names = "--for",
        paramLabel = "DURATION",
        converter = DurationConverter.class,
        description = "The workers continue after this time, such as 10m.")
    private @Nullable Duration length;

    Optional<Instant> from(ZonedDateTime now) {
      if (until != null) {
        return Optional.of(until.after(now));
      }
      if (length != null && !ConsumerPause.isValidLength(length)) {
        throw new ProgramException(
            ErrorCategory.USAGE,
            "--for " + DurationText.of(length) + ": " + ConsumerPause.LENGTH_RULE);
      }
      return Optional.ofNullable(length).map(now.toInstant()::plus);
    }
  }

  @Override
  public Integer call() throws Exception {
    Operator author = operator.operatorWithReason();
    ZonedDateTime now = ZonedDateTime.now(ZoneId.systemDefault());
    Optional<Instant> until = end.from(now);
    if (until.filter(time -> !time.isAfter(now.toInstant())).isPresent()) {
      throw new ProgramException(ErrorCategory.USAGE, "--until " + until.get() + " is in the past");
    }
    return selection.run(database -> {
      ConsumerOperations consumers = new ConsumerOperations(database.jdbi());
      List<String> names = selection.names(database);
      names.forEach(name -> consumers.pause(name, author, until));
      List<ConsumerStatus> statuses =
          consumers.awaitPauses(names, Deadline.after(wait, System::nanoTime));
      selection.print(database, statuses, output.format());
      List<String> problems =
          statuses.stream().flatMap(status -> status.whyNotPaused().stream()).toList();
      if (!problems.isEmpty()) {
        throw new ProgramException(ErrorCategory.TEMPORARY, String.join("; ", problems));
      }
      return ExitCode.OK.code();
    });
  }
}
