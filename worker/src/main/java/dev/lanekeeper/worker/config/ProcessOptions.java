package dev.lanekeeper.worker.config;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.program.ProgramException;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import dev.lanekeeper.program.settings.Problems;
import dev.lanekeeper.worker.consumer.ConsumerRules;
import dev.lanekeeper.worker.consumer.RecordedRules;
import dev.lanekeeper.worker.effect.OnUnknownEffect;
import dev.lanekeeper.worker.process.Processing;
import dev.lanekeeper.worker.store.InboxBody;
import dev.lanekeeper.worker.store.SequencePolicy;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** How messages are processed; a picocli mixin. Filled by picocli, then only read. */
@InSection(Section.PROCESSING)
public final class ProcessOptions {
  private static final int MESSAGES_THAT_SHARE = 8;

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

  public int maxAttempts() {
    return failures.maxAttempts();
  }

  public Duration cautiousStart() {
    return cautiousStart;
  }

  /** Returns the rules for keys and sequences that the settings name. */
  public ConsumerRules configuredRules() {
    return keys.rules();
  }

  /**
   * Returns the rules for an operator's command: those of the workers, unless settings name others.
   *
   * @throws ProgramException if the rules are invalid
   */
  public ConsumerRules operatorRules(Database database, String consumerGroup) {
    ConsumerRules recorded =
        database.reading().withHandle(handle -> new RecordedRules().read(handle, consumerGroup));
    ConsumerRules rules = keys.rules().orElse(recorded);
    KeyOptions.check(rules);
    return rules;
  }

  /**
   * Checks what does not depend on the handler.
   *
   * @throws ProgramException when an option is out of its bounds
   */
  public void check() {
    new Problems()
        .require(
            messagesPerTransaction == null
                || (messagesPerTransaction >= 1 && messagesPerTransaction <= 64),
            "--messages-per-transaction has to be from 1 to 64")
        .collect(keys::check)
        .collect(failures::check)
        .throwIfAny();
  }

  /**
   * Returns the validated rules for a handler.
   *
   * @throws ProgramException when one is out of its bounds
   */
  public Processing.Rules rules(
      String consumerGroup, MessageHandler handler, SequencePolicy sequences) {
    return rules(consumerGroup, handler, sequences, Optional.empty());
  }

  /** Returns the checked rules, with an effect policy that replaces the configured one. */
  public Processing.Rules rules(
      String consumerGroup,
      MessageHandler handler,
      SequencePolicy sequences,
      Optional<OnUnknownEffect> effectPolicy) {
    check();
    int shared = handler.canShareTransactions() ? MESSAGES_THAT_SHARE : 1;
    return new Processing.Rules(
        consumerGroup,
        sequences,
        failures.onExhausted(),
        failures.onReordered(),
        effectPolicy.orElse(failures.onUnknownEffect()),
        failures.retries(),
        failures.maxHeld(),
        messagesPerTransaction == null ? shared : messagesPerTransaction,
        failures.gapTimeout(),
        inboxBody);
  }
}
