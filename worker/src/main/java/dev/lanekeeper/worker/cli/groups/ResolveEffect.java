package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.api.Reconciliation;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.core.store.effect.EffectRow;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.ResolveEffectAction;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Lets an operator record whether a handler's call to another service took effect, if its outcome
 * is unknown.
 */
@Command(
    name = "resolve",
    description = {
      "Record whether an unknown effect happened.",
      "",
      "Redrive the group of the message afterwards."
    },
    footer = {
      "  java -jar worker.jar effects resolve 7f3a --happened --reason \"see invoice\"",
      "  java -jar worker.jar effects resolve 7f3a --did-not-happen --reason invoice"
    })
final class ResolveEffect extends ConsumerGroupCommand {
  @Mixin private OperatorOptions operator = new OperatorOptions();

  @Parameters(
      paramLabel = "KEY",
      description = "The idempotency key of the effect, or its first characters.")
  private String key = "";

  @Option(
      names = "--happened",
      fallbackValue = "true",
      description = "The call happened. It is not repeated.")
  private boolean happened;

  @Option(
      names = "--did-not-happen",
      fallbackValue = "true",
      description = "The call did not happen. It is made again.")
  private boolean didNotHappen;

  @Option(
      names = "--result",
      paramLabel = "TEXT",
      description = "What the call would have returned.")
  private @Nullable String result;

  @Override
  public Integer call() throws Exception {
    if (happened == didNotHappen || (didNotHappen && result != null)) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          "specify either --happened (optionally with --result TEXT) or --did-not-happen");
    }
    Operator author = operator.operatorWithReason();
    Reconciliation decision =
        happened
            ? Reconciliation.happened(Optional.ofNullable(result))
            : Reconciliation.didNotHappen();
    EffectRow effect =
        groupOptions.run(database -> {
          EffectRow unresolved = findEffect(database.reading(), key);
          return new GroupOperations(database.jdbi())
              .execute(unresolved.group(), new ResolveEffectAction(unresolved, decision), author);
        });
    return succeed(
        effect.idempotencyKey()
            + (happened ? " happened" : " did not happen")
            + "; if its group is parked: "
            + hints().group("groups redrive", effect.group()));
  }
}
