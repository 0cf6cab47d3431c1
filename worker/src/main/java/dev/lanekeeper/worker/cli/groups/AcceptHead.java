package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.engine.internal.operate.ConflictResolution;
import dev.lanekeeper.program.CommonOptions;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Continues a parked group whose first held message was resent with corrected content. The most
 * recently received content replaces the old one.
 */
@Command(
    name = "accept-head",
    description = {
      "Continue a parked group with the latest content of its first message.",
      "",
      "Use this command after you have sent a corrected ledger. The old content was not applied, and stays in the database. The workers then continue with the group."
    },
    footer = {
      "  java -jar worker.jar groups accept-head order-17 --reason \"corrected ledger\"",
      "  java -jar worker.jar groups accept-head order-17 --all-conflicts --reason bug"
    })
final class AcceptHead implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private CommonOptions common = new CommonOptions();
  @Mixin private Target target = new Target();
  @Mixin private OperatorOptions operator = new OperatorOptions();

  @Option(
      names = "--all-conflicts",
      fallbackValue = "true",
      description =
          "Do the same for all later messages of the group that arrived again with other content.")
  private boolean allConflicts;

  @Override
  public Integer call() throws Exception {
    ConflictResolution.Result result =
        target
            .groupOptions()
            .run(
                database ->
                    new ConflictResolution(database.jdbi(), target.groupOptions().hints(spec))
                        .accept(target.key(), allConflicts, operator.operatorWithReason()));
    PrintWriter out = spec.commandLine().getOut();
    result.accepted().forEach(message -> out.println(message + " has its new content"));
    out.println(
        result.conflicts() == 0
            ? target.key() + " continues; the workers process its held messages in order"
            : target.key()
                + " stays parked: "
                + CountText.of(result.conflicts(), "message")
                + " in conflict with messages that were settled before; see: "
                + target.groupOptions().hints(spec).group("groups explain", target.key()));
    return ExitCode.OK.code();
  }
}
