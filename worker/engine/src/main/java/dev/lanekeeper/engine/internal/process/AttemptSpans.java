package dev.lanekeeper.engine.internal.process;

import static io.opentelemetry.api.common.AttributeKey.longKey;
import static io.opentelemetry.api.common.AttributeKey.stringKey;

import dev.lanekeeper.common.tracing.MessageSpans;
import dev.lanekeeper.engine.internal.trace.MessageTraces;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Scope;
import java.util.function.Supplier;

/**
 * Creates a tracing span for each attempt, and records the attempt's outcome in it. The span is
 * current while the handler runs. Thread-safe.
 */
final class AttemptSpans {
  private static final AttributeKey<String> FATE = stringKey("lanekeeper.fate");
  private static final AttributeKey<Long> ATTEMPT = longKey("lanekeeper.attempt");

  private final MessageTraces traces;

  AttemptSpans(MessageTraces traces) {
    this.traces = traces;
  }

  // The Scope variable is never read; it exists only so that try-with-resources closes it.
  @SuppressWarnings("try")
  Outcome around(Attempt attempt, Supplier<Outcome> work) {
    if (!traces.isEnabled()) {
      return work.get();
    }
    Span span = traces.process(attempt.envelope().raw());
    try (Scope ignored = span.makeCurrent()) {
      Outcome outcome = work.get();
      recordOutcome(span, outcome);
      return outcome;
    } catch (Throwable failure) {
      MessageSpans.recordFailure(span, failure);
      throw failure;
    } finally {
      span.setAttribute(ATTEMPT, (long) attempt.number()).end();
    }
  }

  private static void recordOutcome(Span span, Outcome outcome) {
    if (outcome instanceof Outcome.Settled settled) {
      span.setAttribute(FATE, settled.fate().label());
    }
    if (outcome instanceof Outcome.TryAgain again) {
      MessageSpans.recordFailure(span, again.cause());
    } else if (outcome instanceof Outcome.Parked parked) {
      span.setStatus(StatusCode.ERROR, parked.reason().label());
    } else if (outcome instanceof Outcome.DeadLettered givenUp) {
      span.setStatus(StatusCode.ERROR, givenUp.reason().label());
    }
  }
}
