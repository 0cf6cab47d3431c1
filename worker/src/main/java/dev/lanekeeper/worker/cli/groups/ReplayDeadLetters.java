package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.core.store.consumer.TopicConsumer;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.request.ItemResult;
import dev.lanekeeper.engine.internal.operate.request.Request;
import dev.lanekeeper.engine.internal.operate.request.RequestItem;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.database.Database;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Applies dead letters out of order. */
@Command(
    name = "replay",
    description = {
      "Process dead letters now, out of order.",
      "",
      "Their groups have already continued without them. A running worker tries each message once. Without a worker, this process does it. A message that fails stays a dead letter."
    },
    exitCodeList = {
      "0:All dead letters were applied.",
      "65:At least one dead letter was not applied."
    },
    footer = {
      "  java -jar worker.jar dead-letters replay 0A1B2C --reason \"bug is fixed\"",
      "  java -jar worker.jar dead-letters replay 0A1B2C 0A1B2D --reason fixed"
    })
final class ReplayDeadLetters extends RequestCommand {

  @Parameters(
      paramLabel = "NAME",
      arity = "1..*",
      description = "The names of the dead letters in the list.")
  private List<String> names = new ArrayList<>();

  ReplayDeadLetters(List<HandlerProvider> builtIn) {
    super(builtIn);
  }

  /**
   * Replays the dead letters named on the command line. Stops at the first name that matches no
   * dead letter, and reports it.
   */
  @Override
  Integer run(Database database, LocalHandler handler) throws InterruptedException {
    Operator author = operator.operatorWithReason();
    List<TopicConsumer> topics = groupOptions.topics(database.reading());
    List<RequestItem> items =
        names.stream()
            .map(name -> findDeadLetter(database.reading(), topics, name))
            .takeWhile(Optional::isPresent)
            .map(letter -> RequestItem.of(letter.orElseThrow()))
            .toList();
    ExitCode exitCode =
        exitCode(
            submit(
                database,
                handler,
                () -> Request.of(Request.Kind.REPLAY, author, Request.Limits.NONE),
                items,
                this::print));
    if (items.size() < names.size() && exitCode != ExitCode.TEMPORARY) {
      throw unknownDeadLetter(database.reading(), names.get(items.size()));
    }
    return exitCode.code();
  }

  private void print(ItemResult result) {
    PrintWriter out = out();
    out.println(result.item().target() + ": " + result.outcome().detail());
    out.flush();
  }
}
