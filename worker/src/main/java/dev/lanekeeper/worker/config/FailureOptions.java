package dev.lanekeeper.worker.config;

import dev.lanekeeper.engine.internal.process.OnExhausted;
import dev.lanekeeper.engine.internal.process.OnReordered;
import dev.lanekeeper.engine.internal.process.effect.OnUnknownEffect;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import java.time.Duration;
import picocli.CommandLine.Option;

/**
 * The options for retries and for messages that cannot be processed; a picocli mixin. Not modified
 * after parsing.
 */
@SuppressWarnings("UnusedVariable") // OptionValues reads the options by reflection.
@InSection(Section.FAILURES)
final class FailureOptions {
  @Option(
      names = "--max-attempts",
      paramLabel = "N",
      defaultValue = "5",
      description =
          "How many times to run the handler for one message. Attempts are counted across restarts. The exception is the attempt that crashes the first worker. Default: ${DEFAULT-VALUE}.")
  private int maxAttempts = 5;

  @Option(
      names = "--on-exhausted",
      paramLabel = "POLICY",
      defaultValue = "park",
      description =
          "What to do with a message that has used all its attempts or can never succeed: park or skip. With park, its message group waits for an operator. With skip, the message becomes a dead letter and its group continues, so use skip only if order does not matter. Default: ${DEFAULT-VALUE}.")
  private OnExhausted onExhausted = OnExhausted.PARK;

  @Option(
      names = "--on-reordered",
      paramLabel = "REACTION",
      defaultValue = "apply",
      description =
          "What to do with a message without a sequence number that a later one has overtaken in another queue, as after a broker failure: apply or park. Both report it. With park, its message group waits for an operator. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private OnReordered onReordered = OnReordered.APPLY;

  @Option(
      names = "--gap-timeout",
      paramLabel = "DURATION",
      defaultValue = "10m",
      description =
          "How long a message group waits for a missing sequence number before it is parked. Only the time during which a worker receives messages, and no broker is missing, counts. Default: ${DEFAULT-VALUE}.")
  private Duration gapTimeout = Duration.ofMinutes(10);

  @Option(
      names = "--backoff-initial",
      paramLabel = "DURATION",
      defaultValue = "200ms",
      description =
          "The delay after the first failed attempt. It doubles with each attempt, and varies randomly by up to half. Default: ${DEFAULT-VALUE}.")
  private Duration backoffInitial = Duration.ofMillis(200);

  @Option(
      names = "--backoff-max",
      paramLabel = "DURATION",
      defaultValue = "10s",
      description =
          "The longest delay between two attempts, before the random variation. Default: ${DEFAULT-VALUE}.")
  private Duration backoffMax = Duration.ofSeconds(10);

  @Option(
      names = "--on-unknown-effect",
      paramLabel = "DECISION",
      defaultValue = "auto",
      description =
          "What to do if it is unknown whether a call outside the database happened: again, reconcile, park or auto. With again, the handler repeats the call with the same idempotency key. With reconcile, the handler finds out what happened, or the group is parked. With auto, the worker uses again if the handler allows it, and otherwise reconcile. Default: ${DEFAULT-VALUE}.")
  private OnUnknownEffect onUnknownEffect = OnUnknownEffect.AUTO;

  @Option(
      names = "--try-again-max",
      paramLabel = "DURATION",
      defaultValue = "1m",
      description =
          "The longest delay that a handler can request for its next attempt. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private Duration tryAgainMax = Duration.ofMinutes(1);

  @Option(
      names = "--max-held",
      paramLabel = "N",
      defaultValue = "10000",
      description =
          "How many messages of one blocked message group to store in the database. Further messages stay in the broker and block their queue. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private int maxHeld = 10_000;
}
