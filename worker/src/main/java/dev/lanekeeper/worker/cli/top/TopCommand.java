package dev.lanekeeper.worker.cli.top;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.core.telemetry.HeadOfLine;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramCommand;
import dev.lanekeeper.program.UserTerminal;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the longest waits of message groups in running workers, without the groups' names. */
@Command(
    name = "top",
    description = {
      "Show the longest waits of message groups in running workers.",
      "",
      "Workers do not publish the names of groups; status, groups list and the console show them. On a terminal, the view is refreshed until you interrupt it. Otherwise, it is printed once."
    },
    footer = {
      "  java -jar worker.jar top",
      "  java -jar worker.jar top --url http://worker-1:9464,http://worker-2:9464"
    })
public final class TopCommand extends ProgramCommand {
  private static final String CLEAR = "\u001b[H\u001b[2J";
  private static final String NAMES =
      "For the names of these groups, use 'status', 'groups list' or the console.";

  @Mixin private OutputOptions output = new OutputOptions();

  @Option(
      names = "--url",
      paramLabel = "URL",
      split = ",",
      defaultValue = "http://127.0.0.1:9464",
      description =
          "The address where a worker serves its metrics. Separate several addresses with commas. Default: ${DEFAULT-VALUE}.")
  private List<String> urls = new ArrayList<>();

  @Option(
      names = "--every",
      paramLabel = "DURATION",
      defaultValue = "2s",
      description = "How often to refresh the view. Default: ${DEFAULT-VALUE}.")
  private Duration every = Duration.ofSeconds(2);

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "20",
      description = "How many groups to show at most. Default: ${DEFAULT-VALUE}.")
  private int limit = 20;

  @Override
  @SuppressWarnings("LoopConditionChecker") // At a terminal, it runs until it is interrupted.
  public Integer call() throws InterruptedException {
    if (limit < 0) {
      throw new ProgramException(ErrorCategory.USAGE, "--limit must not be negative");
    }
    WorkerPoller workers = new WorkerPoller(urls);
    PrintWriter out = out();
    boolean refreshes = isTerminal() && output.format() == OutputFormat.TABLE;
    WorkerPoller.PollResult result = workers.poll();
    while (refreshes) {
      out.print(CLEAR);
      result.failures().forEach(out::println);
      table(result).print(out, OutputFormat.TABLE);
      out.println(NAMES);
      out.flush();
      if (out.checkError()) {
        return ExitCode.IO.code();
      }
      TimeUnit.MILLISECONDS.sleep(Math.max(100, every.toMillis()));
      result = workers.poll();
    }
    result.failures().forEach(err()::println);
    if (result.failures().size() == urls.size()) {
      throw new ProgramException(
          ErrorCategory.UNAVAILABLE,
          "no worker responded; specify the metrics address with --url http://HOST:PORT");
    }
    table(result).print(out, output.format());
    if (output.format() == OutputFormat.TABLE && !result.heads().isEmpty()) {
      out.flush();
      err().println(NAMES);
    }
    return ExitCode.OK.code();
  }

  private Table table(WorkerPoller.PollResult result) {
    Table table =
        new Table(
            "consumer_group",
            "topic",
            "state",
            "waited_s",
            "attempt",
            "next_try_s",
            "behind",
            "worker",
            "deferred");
    result.heads().stream()
        .limit(limit)
        .forEach(reported -> {
          HeadOfLine.Head head = reported.head();
          table.row(
              head.consumerGroup(),
              head.topic(),
              head.state(),
              head.waited().toSeconds(),
              head.attempt(),
              head.nextTry().map(next -> String.valueOf(next.toSeconds())).orElse(""),
              head.behind(),
              reported.worker(),
              head.deferred());
        });
    return table;
  }

  private static boolean isTerminal() {
    return UserTerminal.find().isPresent() && !"dumb".equals(System.getenv("TERM"));
  }
}
