package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.core.message.IdText;
import dev.lanekeeper.core.store.MessageQueries;
import dev.lanekeeper.core.store.effect.EffectRow;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.worker.operate.EffectAdvice;
import java.io.PrintWriter;
import org.jdbi.v3.core.Jdbi;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows one effect: a handler's call to another service. */
@Command(
    name = "show",
    description = "Show what is known about an effect, and what to do.",
    footer = {
      "  java -jar worker.jar effects show 7f3a",
      "  java -jar worker.jar effects show 7f3a --group shop"
    })
final class ShowEffect extends ConsumerGroupCommand {

  @Parameters(
      paramLabel = "KEY",
      description = "The idempotency key of the effect, or its first characters.")
  private String key = "";

  @Override
  public Integer call() throws Exception {
    return read(jdbi -> show(jdbi));
  }

  private Integer show(Jdbi jdbi) {
    EffectRow effect = findEffect(jdbi, key);
    PrintWriter out = out();
    boolean mayCallAgain =
        new MessageQueries(jdbi, effect.group().consumerGroup()).mayCallAgain(effect);
    out.println("key            " + effect.idempotencyKey());
    out.println("message        " + IdText.readable(effect.key().dedupKey().toString()));
    out.println("group          " + effect.group().name());
    out.println("topic          " + effect.group().topic());
    out.println("state          " + effect.state().label());
    out.println("since          " + effect.changedAt());
    out.println("owner          " + effect.owner());
    out.println("claimed until  " + effect.claimedUntil());
    out.println("epoch          " + effect.epoch());
    out.println("result         " + effect.result().orElse(""));
    out.println();
    out.println(EffectAdvice.of(effect, mayCallAgain).text(hints()));
    return ExitCode.OK.code();
  }
}
