package dev.lanekeeper.worker.cli;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.core.telemetry.Metric;
import dev.lanekeeper.testing.reference.CommandTable;
import dev.lanekeeper.testing.reference.ExitCodeTable;
import dev.lanekeeper.testing.reference.GeneratedFile;
import dev.lanekeeper.testing.reference.MarkdownTable;
import dev.lanekeeper.testing.reference.OptionTable;
import dev.lanekeeper.testing.reference.ReferencePage;
import dev.lanekeeper.testing.reference.SettingsTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The worker's reference page and the other generated files match the code. */
class ReferenceTest {
  private static final String INTRODUCTION =
      """
      [Getting started](docs/getting-started.md) explains how to run a worker. Every command also takes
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
    CommandSpec worker = WorkerCommand.commandLine((_, _) -> Optional.empty()).getCommandSpec();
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

  /** Otherwise the producer tool would report a worker's variable as a misspelling. */
  @Test
  void namesAreKnownToAllPrograms() throws IOException {
    Path file = Path.of("program/src/main/resources/dev/lanekeeper/program/settings/names.txt");
    Set<String> names =
        names(WorkerCommand.commandLine((_, _) -> Optional.empty()).getCommandSpec());
    names.addAll(Files.readAllLines(file));

    GeneratedFile.check("worker", file, String.join("\n", names) + "\n");
  }

  @Test
  void springMetadataIsUpToDate() throws IOException {
    Path file =
        Path.of(
            "spring-boot-starter/src/main/resources/META-INF/spring-configuration-metadata.json");

    GeneratedFile.check("worker", file, SpringMetadata.update(Files.readString(file)));
  }

  private static Set<String> names(CommandSpec command) {
    Set<String> names = new TreeSet<>();
    for (OptionSpec option : command.options()) {
      if (!List.of("--help", "--version", "--config").contains(option.longestName())
          && option.longestName().startsWith("--")) {
        names.add(option.longestName().substring(2));
      }
    }
    command.subcommands().values().forEach(sub -> names.addAll(names(sub.getCommandSpec())));
    return names;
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
