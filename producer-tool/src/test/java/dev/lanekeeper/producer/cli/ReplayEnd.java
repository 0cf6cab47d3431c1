package dev.lanekeeper.producer.cli;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.send.SendPolicy;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.journal.SendJournal;
import dev.lanekeeper.producer.journal.SendSettings;
import dev.lanekeeper.producer.send.Progress;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.broker.BrokerOptions;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Optional;

/** The result of a replay with a test's own sender. */
record ReplayEnd(int code, String error, String summary) {
  static ReplayEnd of(
      CheckResult check,
      Path checkpoint,
      Optional<Path> receipts,
      StopSignal stop,
      MessageSender sender) {
    SendJournal journal =
        SendJournal.open(
            Optional.of(checkpoint),
            receipts,
            "e:1",
            "topic",
            check.files(),
            SendSettings.of(check.files(), false, "stop"),
            System::nanoTime);
    ReplayRun run = new ReplayRun(check, SendPolicy.of(1), journal, stop, System::nanoTime);
    ReplaySummary summary = run.send(sender, Progress.NONE);
    StringWriter out = new StringWriter();
    summary.print(new PrintWriter(out, true), OutputFormat.JSON);
    Optional<ProgramException> problem =
        run.problem(summary, ClientStart.ofProducer(new BrokerOptions(), "topic"));
    if (receipts.isEmpty()) { // Closing fails if the disk is full.
      journal.close();
    }
    return new ReplayEnd(
        problem.map(failure -> ExitCode.of(failure.category()).code()).orElse(0),
        problem.map(ProgramException::getMessage).orElse(""),
        out.toString());
  }
}
