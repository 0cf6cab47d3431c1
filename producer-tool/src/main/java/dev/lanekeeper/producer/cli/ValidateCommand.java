package dev.lanekeeper.producer.cli;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.check.LedgerCheck;
import dev.lanekeeper.producer.journal.Destination;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramCommand;
import java.io.PrintWriter;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code validate}: lists the problems that would stop {@code replay}. */
@Command(
    name = "validate",
    description = {
      "List every problem that would stop 'replay'.",
      "",
      "Each line shows the file, the line, the problem and how to correct it. This command connects to nothing. For data other than ledgers, use the same field options as for 'replay'."
    },
    exitCodeList = {"0:All records are correct.", "65:At least one record is wrong."},
    footer = {
      "  java -jar producer-tool.jar validate ledger.csv",
      "  java -jar producer-tool.jar validate --whole-orders january.csv february.csv"
    })
final class ValidateCommand extends ProgramCommand {

  @Mixin private LedgerArguments ledger = new LedgerArguments();
  @Mixin private CheckOptions checkOptions = new CheckOptions();

  @Override
  public Integer call() {
    PrintWriter out = out();
    CheckResult result =
        LedgerCheck.of(
            ledger.files(checkOptions.genericData(), Destination.NONE),
            checkOptions.areWholeOrders(),
            out::println);
    out.flush();
    if (!result.isClean()) {
      throw LedgerArguments.problems(result);
    }
    out.printf(
        Locale.ROOT,
        "%s of %s, no problem%n",
        CountText.of(result.records(), "record"),
        CountText.of(result.orders(), result.groupNoun()));
    LedgerArguments.printNotes(result, out);
    return ExitCode.OK.code();
  }
}
