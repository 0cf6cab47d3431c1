package dev.lanekeeper.worker.cli.groups;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.core.message.BodyText;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.message.IdText;
import dev.lanekeeper.engine.internal.operate.OperatorActions;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.worker.operate.Explanation;
import dev.lanekeeper.worker.operate.GroupReport;
import dev.lanekeeper.worker.store.HeldSummary;
import dev.lanekeeper.worker.store.ReportQueries;
import java.io.PrintWriter;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows one group. */
@Command(
    name = "show",
    description = "Show the state of a group, its held messages and the last operator actions.",
    footer = {
      "  java -jar worker.jar groups show order-17",
      "  java -jar worker.jar groups show order-17 --output json"
    })
final class ShowGroup extends MessageGroupCommand {
  @Mixin private OutputOptions output = new OutputOptions();

  @Override
  public Integer call() throws Exception {
    GroupReport.Detail detail = detail();
    String explanation = Explanation.of(detail, hints());
    PrintWriter out = out();
    if (output.format() == OutputFormat.JSON) {
      GroupJson.print(out, detail, explanation);
      return ExitCode.OK.code();
    }
    ReportQueries.Group group = detail.group();
    out.printf(Locale.ROOT, "group          %s%n", group.key().name());
    out.printf(Locale.ROOT, "topic          %s%n", group.key().topic());
    out.printf(Locale.ROOT, "state          %s%n", group.state().label());
    out.printf(Locale.ROOT, "reason         %s%n", group.reason().orElse(""));
    out.printf(Locale.ROOT, "since          %s, by %s%n", group.changedAt(), group.changedBy());
    out.printf(Locale.ROOT, "last sequence  %d%n", group.lastSequence());
    out.printf(Locale.ROOT, "held           %d%n", group.heldCount());
    out.printf(Locale.ROOT, "deferred       %d%n", detail.deferred());
    detail
        .firstMessage()
        .ifPresent(first -> out.println("head           " + BodyText.line(first.raw().body())));
    detail
        .originalPayload()
        .ifPresent(body -> out.println("original       " + BodyText.line(body)));
    out.printf(Locale.ROOT, "%n%s%n", explanation);
    detail
        .contradicted()
        .map(ShowGroup::describe)
        .ifPresent(text -> out.printf(Locale.ROOT, "%n%s%n", text));
    if (!detail.held().isEmpty()) {
      out.println();
      held(detail).print(out, OutputFormat.TABLE);
    }
    if (detail.hasMoreDeadLetters()) {
      out.println(
          "The group has more dead letters; 'dead-letters list' shows all that are not discarded.");
    }
    if (!detail.actions().isEmpty()) {
      out.println();
      actions(detail).print(out, OutputFormat.TABLE);
    }
    return ExitCode.OK.code();
  }

  private static String describe(ReportQueries.SettledContent content) {
    String missing = "not stored (--inbox-body hash); its hash is " + content.fingerprint();
    return "content of the earlier message: "
        + content.text().map(text -> BodyText.line(text.getBytes(UTF_8))).orElse(missing);
  }

  private static Table held(GroupReport.Detail detail) {
    Table table =
        new Table("position", "sequence", "status", "why", "attempts", "since", "id", "error");
    for (HeldSummary held : detail.held()) {
      table.row(
          held.position(),
          held.sequence().map(String::valueOf).orElse(""),
          held.status(),
          held.reason(),
          held.attempts(),
          held.heldAt(),
          IdText.readable(held.dedupKey().toString()),
          held.lastError().map(ErrorText::brief).orElse(""));
    }
    return table;
  }

  private static Table actions(GroupReport.Detail detail) {
    Table table = new Table("action", "by", "at", "messages", "reason");
    for (OperatorActions.Entry action : detail.actions()) {
      table.row(
          action.action(), action.author(), action.doneAt(), action.messages(), action.reason());
    }
    return table;
  }
}
