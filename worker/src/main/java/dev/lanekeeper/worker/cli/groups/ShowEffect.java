package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.engine.internal.operate.EffectAdvice;
import dev.lanekeeper.engine.internal.operate.EffectReport;
import dev.lanekeeper.engine.internal.operate.IdText;
import dev.lanekeeper.program.CommonOptions;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows one effect: a handler's call to another service. */
@Command(
    name = "show",
    description = "Show what is known about an effect, and what to do.",
    footer = {
      "  java -jar worker.jar effects show 7f3a",
      "  java -jar worker.jar effects show 7f3a --group shop"
    })
final class ShowEffect implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private CommonOptions common = new CommonOptions();
  @Mixin private ConsumerGroupOptions groupOptions = new ConsumerGroupOptions();

  @Parameters(
      paramLabel = "KEY",
      description = "The idempotency key of the effect, or its first characters.")
  private String key = "";

  @Override
  public Integer call() throws Exception {
    return groupOptions.read(spec, database -> show(new EffectReport(database.reading())));
  }

  private Integer show(EffectReport report) {
    EffectReport.Effect effect = report.find(groupOptions.consumerGroup(), key);
    PrintWriter out = spec.commandLine().getOut();
    out.printf(Locale.ROOT, "key            %s%n", effect.idempotencyKey());
    out.printf(
        Locale.ROOT, "message        %s%n", IdText.readable(effect.key().dedupKey().toString()));
    out.printf(Locale.ROOT, "group          %s%n", effect.group().name());
    out.printf(Locale.ROOT, "topic          %s%n", effect.group().topic());
    out.printf(Locale.ROOT, "state          %s%n", effect.state().label());
    out.printf(Locale.ROOT, "since          %s%n", effect.changedAt());
    out.printf(Locale.ROOT, "owner          %s%n", effect.owner());
    out.printf(Locale.ROOT, "claimed until  %s%n", effect.claimedUntil());
    out.printf(Locale.ROOT, "epoch          %d%n", effect.epoch());
    out.printf(Locale.ROOT, "result         %s%n", effect.result().orElse(""));
    out.printf(
        Locale.ROOT,
        "%n%s%n",
        EffectAdvice.of(effect, report.mayCallAgain(effect), groupOptions.hints(spec)));
    return ExitCode.OK.code();
  }
}
