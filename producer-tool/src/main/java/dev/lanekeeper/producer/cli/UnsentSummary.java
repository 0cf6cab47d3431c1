package dev.lanekeeper.producer.cli;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.check.UnreadFile;
import dev.lanekeeper.program.ExitCode;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON summary of a {@code replay} command that failed before it sent any message. Immutable.
 *
 * @param failure the error that ended the replay
 * @param check the result of checking the files; empty if the replay ended before that
 */
record UnsentSummary(boolean dryRun, ProgramException failure, Optional<CheckResult> check) {

  ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("dry_run", dryRun);
    json.put("complete", false);
    json.put("outcome", outcome(failure.category()));
    json.put("exit_code", ExitCode.of(failure.category()).code());
    json.put("error", failure.getMessage());
    json.put("sent", 0);
    json.put("problems", check.map(CheckResult::problemCount).orElse(0L));
    ArrayNode list = json.putArray("first_problems");
    check.map(CheckResult::problems).orElse(List.of()).forEach(list::add);
    check.ifPresent(result -> UnreadFile.addTo(json, result.unreadFiles()));
    return json;
  }

  private static String outcome(ErrorCategory category) {
    return switch (category) {
      case USAGE, CONFIGURATION -> "wrong_settings";
      case DATA -> "bad_input";
      case UNAVAILABLE, INCONCLUSIVE -> "unavailable";
      case IO -> "file_failed";
      case SOFTWARE, TEMPORARY -> "not_sent";
    };
  }
}
