package dev.lanekeeper.producer.cli;

import dev.lanekeeper.producer.send.Progress;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.jline.terminal.TerminalBuilder;
import org.jline.terminal.impl.exec.ExecTerminalProvider;
import org.jline.terminal.spi.SystemStream;

/** A progress bar on standard error. Not thread-safe. */
final class TerminalProgress implements Progress {
  private final ProgressBar bar;

  private TerminalProgress(ProgressBar bar) {
    this.bar = bar;
  }

  /**
   * Returns a progress bar if standard error is a terminal. Otherwise returns a no-op, so that logs
   * and pipes stay clean.
   */
  static Progress of(long records) {
    if (!isTerminal()) {
      return NONE;
    }
    // JLine would query the terminal, and consume what the user types while it waits for the
    // answer.
    System.setProperty(TerminalBuilder.PROP_GRAPHEME_CLUSTER, "false");
    return new TerminalProgress(
        new ProgressBarBuilder()
            .setTaskName("sending")
            .setInitialMax(records)
            .setStyle(ProgressBarStyle.ASCII)
            .setConsumer(new ConsoleProgressBarConsumer(System.err))
            .showSpeed()
            .build());
  }

  /** Returns whether standard error is a terminal, even if standard output is redirected. */
  private static boolean isTerminal() {
    return new ExecTerminalProvider().isSystemStream(SystemStream.Error);
  }

  @Override
  public void step() {
    bar.step();
  }

  @Override
  public void close() {
    bar.close();
  }
}
