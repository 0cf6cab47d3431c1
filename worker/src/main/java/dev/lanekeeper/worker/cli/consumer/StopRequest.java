package dev.lanekeeper.worker.cli.consumer;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.engine.internal.operate.request.RequestProgress;
import dev.lanekeeper.engine.internal.operate.request.Requests;
import dev.lanekeeper.program.CommonOptions;
import dev.lanekeeper.worker.cli.groups.ConsumerGroupOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Stops an unfinished operator request, such as a redrive, after its current message. */
@Command(
    name = "stop-request",
    description = {
      "Stop a redrive, replay or reconciliation after its current message.",
      "",
      "Use this if the command that started the request has ended."
    },
    footer = {
      "  java -jar worker.jar status",
      "  java -jar worker.jar stop-request 1b9d6bcd-bbfd-4b2d-9b5d-ab8dfbbd4bed"
    })
public final class StopRequest implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private CommonOptions common = new CommonOptions();
  @Mixin private ConsumerGroupOptions groupOptions = new ConsumerGroupOptions();

  @Parameters(paramLabel = "REQUEST", description = "The ID of the request, as 'status' shows it.")
  private String id = "";

  @Override
  public Integer call() throws Exception {
    boolean isOpen =
        groupOptions.run(
            database -> {
              Requests requests = new Requests(database, groupOptions.consumerGroup());
              requests.stop(id);
              return requests.find(id).filter(RequestProgress::isOpen).isPresent();
            });
    spec.commandLine()
        .getOut()
        .println("request " + id + (isOpen ? " stops after its current message" : " has ended"));
    return ExitCode.OK.code();
  }
}
