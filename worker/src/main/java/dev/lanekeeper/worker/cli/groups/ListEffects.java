package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.core.message.IdText;
import dev.lanekeeper.core.store.MessageQueries;
import dev.lanekeeper.core.store.effect.EffectRow;
import dev.lanekeeper.core.store.effect.EffectState;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Lists effects (handlers' calls to other services), by default those that are in progress or have
 * an unknown outcome.
 */
@Command(
    name = "list",
    description = {
      "List the effects that are unknown or in progress.",
      "",
      "The effect whose last change is oldest comes first. A list with done or failed effects ends after 10,000 of a topic, with a warning."
    },
    footer = {
      "  java -jar worker.jar effects list",
      "  java -jar worker.jar effects list --effect-state unknown --output json"
    })
final class ListEffects extends ConsumerGroupCommand {
  static final Set<EffectState> OPEN = EnumSet.of(EffectState.UNKNOWN, EffectState.IN_PROGRESS);

  @Mixin private OutputOptions output = new OutputOptions();

  @Option(
      names = "--effect-state",
      paramLabel = "STATE",
      split = ",",
      description =
          "Show only effects in these states, separated by commas: in_progress, done, failed or unknown. Default: unknown and in_progress.")
  private List<EffectState> states = new ArrayList<>();

  @Override
  public Integer call() throws Exception {
    Set<EffectState> wanted = states.isEmpty() ? OPEN : EnumSet.copyOf(states);
    List<EffectRow> effects =
        readList(
            !OPEN.containsAll(wanted),
            (jdbi, name, rows) -> new MessageQueries(jdbi, name).effects(wanted, rows));
    Table table = new Table("key", "state", "topic", "group", "id", "owner", "since");
    for (EffectRow effect : effects) {
      table.row(
          effect.idempotencyKey(),
          effect.state().label(),
          effect.group().topic(),
          effect.group().name(),
          IdText.of(effect.key().dedupKey(), output.format()),
          effect.owner(),
          effect.changedAt());
    }
    return succeed(table, output);
  }
}
