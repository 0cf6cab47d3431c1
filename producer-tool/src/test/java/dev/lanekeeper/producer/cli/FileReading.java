package dev.lanekeeper.producer.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.check.CheckedRecords;
import dev.lanekeeper.producer.check.LedgerCheck;
import dev.lanekeeper.producer.journal.Destination;
import dev.lanekeeper.producer.message.RecordMessages;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** Reads files with command-line options as {@code replay} does, and exposes the messages. */
final class FileReading {
  @Mixin private LedgerArguments files = new LedgerArguments();
  @Mixin private CheckOptions fields = new CheckOptions();

  static CheckResult check(Path file, String options) {
    FileReading reading = new FileReading();
    new CommandLine(reading)
        .parseArgs(
            Stream.concat(split(options).stream(), Stream.of(file.toString()))
                .toArray(String[]::new));
    return LedgerCheck.of(reading.files.files(reading.fields.genericData(), Destination.NONE));
  }

  static List<EventMessage> messages(Path file, String options) {
    CheckResult check = check(file, options);
    assertThat(check.problems()).isEmpty();
    List<EventMessage> messages = new ArrayList<>();
    CheckedRecords.forEach(
        check.files(), (_, record, sequence) -> messages.add(RecordMessages.of(record, sequence)));
    return messages;
  }

  /** Returns the group and the id of each message, separated by a space. */
  static List<String> keys(Path file, String options) {
    return messages(file, options).stream()
        .map(message -> message.messageGroup() + " " + message.dedupKey().id())
        .toList();
  }

  static List<String> bodies(Path file, String options) {
    return messages(file, options).stream()
        .map(message -> new String(message.body(), UTF_8))
        .toList();
  }

  /** Asserts that {@code validate} accepts a file, and returns its output. */
  static String accepted(Path file, String options) {
    return validate(file, options, 0);
  }

  /** Asserts that {@code validate} refuses a file as bad input, and returns its output. */
  static String refused(Path file, String options) {
    return validate(file, options, 65);
  }

  private static String validate(Path file, String options, int exitCode) {
    ToolRun run = ToolRun.run("validate", split(options), file);
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
    return run.out();
  }

  private static List<String> split(String options) {
    return options.isBlank() ? List.of() : List.of(options.strip().split(" "));
  }
}
