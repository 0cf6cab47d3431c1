package dev.lanekeeper.worker.cli;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.core.telemetry.Metric;
import dev.lanekeeper.testing.reference.CommandTable;
import dev.lanekeeper.testing.reference.ExitCodeTable;
import dev.lanekeeper.testing.reference.MarkdownTable;
import dev.lanekeeper.testing.reference.OptionTable;
import dev.lanekeeper.testing.reference.ReferencePage;
import dev.lanekeeper.testing.reference.SettingsTable;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The worker's reference page matches the code. */
class ReferenceTest {
  private static final String INTRODUCTION =
      """
      [README.md](README.md) explains how to run a worker. Every command also takes
      `--help`, `--version`, `--verbose` (stack traces) and `--config FILE`.

      - [Commands](#commands)
      - [Exit codes](#exit-codes)
      - [Settings of run](#settings-of-run)
      - [Options of the other commands](#options-of-the-other-commands)
      - [Metrics](#metrics)
      - [Log events](#log-events)
      """;

  @Test
  void pageIsUpToDate() throws Exception {
    CommandSpec worker =
        WorkerCommand.commandLine((message, handle) -> Optional.empty()).getCommandSpec();
    CommandSpec run = requireNonNull(worker.subcommands().get("run")).getCommandSpec();
    Set<String> settings =
        run.options().stream()
            .map(OptionSpec::longestName)
            .filter(name -> !name.equals("--output"))
            .collect(Collectors.toSet());

    new ReferencePage("worker", INTRODUCTION)
        .section("Commands", CommandTable.of(worker))
        .section("Exit codes", ExitCodeTable.text())
        .section("Settings of run", SettingsTable.of(run))
        .section(
            "Options of the other commands",
            "Many commands also take settings of `run`, such as `--db`.\n\n"
                + OptionTable.of(worker, settings))
        .section("Metrics", metrics())
        .section("Log events", logEvents())
        .check(Path.of("reference.md"));
  }

  private static String metrics() {
    MarkdownTable table = new MarkdownTable("name", "type", "labels", "meaning");
    for (Metric metric : Metric.values()) {
      String labels =
          metric.labels().stream().map(it -> "`" + it + "`").collect(Collectors.joining(", "));
      table.row("`" + metric.prometheusName() + "`", metric.type(), labels, metric.meaning());
    }
    return table.toString();
  }

  private static String logEvents() {
    MarkdownTable table = new MarkdownTable("event", "level", "meaning");
    for (LogEvent event : LogEvent.values()) {
      String level = event.level().name().toLowerCase(Locale.ROOT);
      table.row("`" + event.label() + "`", level, event.meaning());
    }
    return table.toString();
  }
}
