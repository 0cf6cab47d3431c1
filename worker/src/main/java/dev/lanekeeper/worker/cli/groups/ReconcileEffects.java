package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.MessageQueries;
import dev.lanekeeper.core.store.consumer.TopicConsumer;
import dev.lanekeeper.core.store.effect.EffectRow;
import dev.lanekeeper.engine.internal.operate.request.ItemResult;
import dev.lanekeeper.engine.internal.operate.request.Request;
import dev.lanekeeper.engine.internal.operate.request.RequestItem;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * Asks the handlers whether their calls to other services took effect, where the outcome is
 * unknown.
 */
@Command(
    name = "reconcile",
    description = {
      "Ask the handlers whether unknown effects happened, and record the answers.",
      "",
      "A running worker asks its handlers. Without a worker, this process does it. Redrive the groups of the messages afterwards."
    },
    exitCodeList = {"0:No effect is unknown any more.", "65:At least one effect is still unknown."},
    footer = {
      "  java -jar worker.jar effects reconcile",
      "  java -jar worker.jar effects reconcile 7f3a --reason \"service is back\""
    })
final class ReconcileEffects extends RequestCommand {

  @Mixin private OutputOptions output = new OutputOptions();

  @Parameters(
      paramLabel = "KEY",
      arity = "0..*",
      description =
          "The idempotency keys of the effects, or their first characters. Default: all unknown effects.")
  private List<String> keys = new ArrayList<>();

  ReconcileEffects(List<HandlerProvider> builtIn) {
    super(builtIn);
  }

  @Override
  Integer run(Database database, LocalHandler handler) throws InterruptedException {
    List<RequestItem> items = effects(database.reading()).stream().map(RequestItem::of).toList();
    Supplier<Request> request =
        () -> Request.of(Request.Kind.RECONCILE, operator.operator(), Request.Limits.NONE);
    Table table = new Table("key", "group", "found");
    Set<GroupKey> reconciled = new LinkedHashSet<>();
    Consumer<ItemResult> addRow =
        result -> {
          table.row(
              result.item().target(), result.item().group().name(), result.outcome().detail());
          if (result.outcome().isDone()) {
            reconciled.add(result.item().group());
          }
        };
    ExitCode exitCode = exitCode(submit(database, handler, request, items, addRow));
    table.print(out(), output.format());
    out().flush();
    reconciled.forEach(group ->
        err().println("if the group is parked: " + hints().group("groups redrive", group)));
    err().flush();
    return exitCode.code();
  }

  private List<EffectRow> effects(Jdbi jdbi) {
    return keys.isEmpty()
        ? groupOptions.topics(jdbi).stream().flatMap(topic -> unclaimed(jdbi, topic)).toList()
        : keys.stream().map(key -> findEffect(jdbi, key)).toList();
  }

  private static Stream<EffectRow> unclaimed(Jdbi jdbi, TopicConsumer topic) {
    return new MessageQueries(jdbi, topic.name())
        .effects(ListEffects.OPEN, Integer.MAX_VALUE).stream()
            .filter(effect -> effect.group().topic().equals(topic.topic()) && !effect.isClaimed());
  }
}
