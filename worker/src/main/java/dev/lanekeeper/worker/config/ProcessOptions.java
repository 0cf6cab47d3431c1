package dev.lanekeeper.worker.config;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.engine.internal.settings.ConsumerSettings;
import dev.lanekeeper.engine.internal.store.InboxBody;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options for processing messages; a picocli mixin. Not modified after parsing. */
@SuppressWarnings("UnusedVariable") // OptionValues reads the options by reflection.
@InSection(Section.PROCESSING)
public final class ProcessOptions {

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private FailureOptions failures = new FailureOptions();

  @Option(
      names = "--messages-per-transaction",
      paramLabel = "N",
      description =
          "How many messages may share one transaction, from 1 to 64. More than 1 is faster when handlers only use the database. If one message fails, all of them are rolled back and retried one by one. Default: 8 if the handler allows it, as the ledger handler does, or else 1.")
  private @Nullable Integer messagesPerTransaction;

  @Mixin private KeyOptions keys = new KeyOptions();

  @Option(
      names = "--cautious-start",
      paramLabel = "DURATION",
      defaultValue = "5m",
      description =
          "How long after a crash of any worker each attempt is recorded before it begins. A message may have caused the crash, and its attempts must count. Messages are slower during this time. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private Duration cautiousStart = Duration.ofMinutes(5);

  @Option(
      names = "--inbox-body",
      paramLabel = "keep|hash",
      defaultValue = "keep",
      description =
          "What to store of the content of an applied message: keep or hash. With hash, the database needs much less space for large messages. Repeats and conflicts are still recognized, but only the new content of a conflict can be shown. Default: ${DEFAULT-VALUE}.")
  private InboxBody inboxBody = InboxBody.KEEP;

  /**
   * Returns the validated settings of these options.
   *
   * @throws ProgramException if an option is invalid
   */
  public ConsumerSettings settings() {
    ConsumerSettings settings = OptionValues.of(spec);
    settings.checkProcessing();
    return settings;
  }
}
