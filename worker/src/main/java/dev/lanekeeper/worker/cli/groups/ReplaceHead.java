package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.engine.internal.operate.Payload;
import dev.lanekeeper.engine.internal.operate.ReplaceHeadAction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Replaces the payload of a group's first held message. */
@Command(
    name = "replace-head",
    description = {
      "Replace the payload of the first message of a parked group.",
      "",
      "The message keeps its dedup key, and 'groups show' still shows the original, which 'dead-letters discard' can remove later. Redrive the group afterwards."
    },
    footer = {
      "  java -jar worker.jar groups replace-head order-17 --body new.json --reason bug",
      "  java -jar worker.jar groups redrive order-17"
    })
final class ReplaceHead extends MessageGroupCommand {
  @Mixin private OperatorOptions operator = new OperatorOptions();
  @Mixin private HeadOptions head = new HeadOptions();

  @Option(
      names = "--body",
      paramLabel = "FILE",
      required = true,
      description = "The file with the corrected payload, which is stored byte for byte.")
  private Path file = Path.of("");

  @Override
  public Integer call() throws Exception {
    Payload payload = new Payload(read());
    return execute(
        new ReplaceHeadAction(head.expected(), payload),
        operator.operatorWithReason(),
        (key, before) -> {
          payload.jsonProblem(before).ifPresent(this::warn);
          return key
              + " has a corrected head; continue with: "
              + hints().group("groups redrive", key);
        });
  }

  private void warn(String problem) {
    err().println("warning: " + file + " " + problem + ". Correct it, and repeat this command");
  }

  private byte[] read() {
    try {
      return Files.readAllBytes(file);
    } catch (IOException failure) {
      throw new ProgramException(ErrorCategory.IO, "cannot read " + file, failure);
    }
  }
}
