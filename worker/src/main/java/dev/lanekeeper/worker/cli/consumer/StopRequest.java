package dev.lanekeeper.worker.cli.consumer;

import dev.lanekeeper.engine.internal.operate.request.RequestProgress;
import dev.lanekeeper.engine.internal.operate.request.Requests;
import dev.lanekeeper.worker.cli.groups.ConsumerGroupCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Stops an unfinished operator request, such as a redrive, after its current messages. */
@Command(
    name = "stop-request",
    description = {
      "Stop a redrive, replay or reconciliation after its current messages.",
      "",
      "Use this if the command that started the request has ended."
    },
    footer = {
      "  java -jar worker.jar status",
      "  java -jar worker.jar stop-request 1b9d6bcd-bbfd-4b2d-9b5d-ab8dfbbd4bed"
    })
public final class StopRequest extends ConsumerGroupCommand {

  @Parameters(paramLabel = "REQUEST", description = "The ID of the request, as 'status' shows it.")
  private String id = "";

  @Override
  public Integer call() throws Exception {
    boolean isOpen =
        groupOptions.run(database -> {
          Requests requests =
              new Requests(
                  database,
                  groupOptions.names(database.reading()).stream()
                      .filter(name -> new Requests(database, name).find(id).isPresent())
                      .findFirst()
                      .orElse(consumerGroup()));
          requests.stop(id);
          return requests.find(id).filter(RequestProgress::isOpen).isPresent();
        });
    return succeed("request " + id + (isOpen ? " stops after its current message" : " has ended"));
  }
}
