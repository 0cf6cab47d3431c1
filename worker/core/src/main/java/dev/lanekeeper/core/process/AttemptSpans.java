package dev.lanekeeper.core.process;

import static io.opentelemetry.api.common.AttributeKey.longKey;
import static io.opentelemetry.api.common.AttributeKey.stringKey;

import dev.lanekeeper.common.tracing.MessageSpans;
import dev.lanekeeper.core.trace.MessageTraces;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Scope;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates a tracing span for each attempt, and records the attempt's outcome in it. The span is
 * current while the handler runs. The call of a batch handler has one span, with a link to each
 * message. Thread-safe.
 */
record AttemptSpans(MessageTraces traces) {
  private static final AttributeKey<String> FATE = stringKey("lanekeeper.fate");
  private static final AttributeKey<Long> ATTEMPT = longKey("lanekeeper.attempt");
  private static final String ROLLED_BACK = "the shared transaction was rolled back";

  /**
   * Runs attempts that share a transaction, and ends their spans.
   *
   * @param isOneCall whether a batch handler gets all messages at once
   * @param work gets the span of each attempt that has its own
   */
  Outcome around(
      List<Attempt> batch, boolean isOneCall, Function<Map<Attempt, Span>, Outcome> work) {
    if (!traces.isEnabled()) {
      return work.apply(Map.of());
    }
    if (isOneCall) {
      Span span =
          traces.processBatch(
              batch.stream().map(it -> it.envelope().raw()).toList(),
              batch.stream().map(it -> it.envelope().trace()).toList());
      return within(
          span,
          List.of(span),
          () -> work.apply(Map.of()),
          outcome -> {
            if (outcome instanceof Outcome.Split) {
              span.setStatus(StatusCode.ERROR, ROLLED_BACK);
            }
          });
    }
    Map<Attempt, Span> spans = new LinkedHashMap<>();
    batch.forEach(it -> spans.put(it, traces.process(it.envelope().raw(), it.envelope().trace())));
    return within(
        batch.size() == 1 ? spans.values().iterator().next() : Span.getInvalid(),
        spans.values(),
        () -> work.apply(spans),
        outcome -> spans.forEach((it, span) -> recordOutcome(span, it, outcome.of(it.envelope()))));
  }

  @SuppressWarnings("try") // The scope only sets the current span.
  private static Outcome within(
      Span current, Collection<Span> all, Supplier<Outcome> work, Consumer<Outcome> recorder) {
    try (Scope scope = current.makeCurrent()) {
      Outcome outcome = work.get();
      recorder.accept(outcome);
      return outcome;
    } catch (Throwable failure) {
      all.forEach(span -> MessageSpans.recordFailure(span, failure));
      throw failure;
    } finally {
      all.forEach(Span::end);
    }
  }

  /** Makes the span of an attempt current, if it has one. */
  @SuppressWarnings("MustBeClosedChecker") // The caller closes it.
  static Scope enter(@Nullable Span span) {
    return span != null && span.getSpanContext().isValid() ? span.makeCurrent() : Scope.noop();
  }

  private static void recordOutcome(Span span, Attempt attempt, Outcome outcome) {
    span.setAttribute(ATTEMPT, (long) attempt.number());
    if (outcome instanceof Outcome.Settled settled) {
      span.setAttribute(FATE, settled.fate().label());
    }
    switch (outcome) {
      case Outcome.TryAgain again -> MessageSpans.recordFailure(span, again.cause());
      case Outcome.Parked parked -> span.setStatus(StatusCode.ERROR, parked.reason().label());
      case Outcome.DeadLettered givenUp ->
          span.setStatus(StatusCode.ERROR, givenUp.reason().label());
      case Outcome.Split split when split.culprits().contains(attempt.envelope()) ->
          span.setStatus(StatusCode.ERROR, ROLLED_BACK);
      default -> {}
    }
  }
}
