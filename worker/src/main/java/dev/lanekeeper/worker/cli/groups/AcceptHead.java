package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.engine.internal.operate.AcceptHeadAction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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
final class AcceptHead extends MessageGroupCommand {
  @Mixin private OperatorOptions operator = new OperatorOptions();
  @Mixin private HeadOptions head = new HeadOptions();

  @Option(
      names = "--all-conflicts",
      fallbackValue = "true",
      description =
          "Do the same for all later messages of the group that arrived again with other content.")
  private boolean allConflicts;

  @Override
  public Integer call() throws Exception {
    return execute(
        new AcceptHeadAction(head.expected(), allConflicts),
        operator.operatorWithReason(),
        (key, result) -> {
          result.accepted().forEach(message -> out().println(message + " has its new content"));
          return result.conflicts() == 0
              ? key + " continues; the workers process its held messages in order"
              : key
                  + " stays parked: "
                  + CountText.of(result.conflicts(), "message")
                  + " in conflict with messages that were settled before; see: "
                  + hints().group("groups explain", key);
        });
  }
}
