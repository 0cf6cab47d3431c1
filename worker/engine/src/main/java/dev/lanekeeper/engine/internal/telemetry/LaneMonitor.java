package dev.lanekeeper.engine.internal.telemetry;

import dev.lanekeeper.common.settings.Passwords;
import dev.lanekeeper.engine.internal.message.RawMessage;
import dev.lanekeeper.engine.internal.process.DeferredBacklog;
import dev.lanekeeper.engine.internal.process.ProcessListener;
import dev.lanekeeper.engine.internal.process.Processing;
import dev.lanekeeper.engine.internal.store.GroupKey;
import io.github.resilience4j.ratelimiter.RateLimiter;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Logs and counts deferred messages and hanging handlers. Thread-safe. */
public final class LaneMonitor implements ProcessListener {

  private final MeterRegistry registry;
  private final UnaryOperator<String> settingNames;
  private final Counter deferrals;
  private final Counter refusals;
  private final RateLimiter refusalLog = EventLog.atMostOnceAMinute();

  public LaneMonitor(MeterRegistry registry, UnaryOperator<String> settingNames) {
    this.settingNames = settingNames;
    this.registry = registry;
    this.deferrals = Metric.DEFERRALS.counter(registry);
    this.refusals = Metric.DEFERRALS_REFUSED.counter(registry);
  }

  /** Registers gauges for the deferred messages and the number of hanging handlers. */
  public void registerGauges(Processing processing) {
    Supplier<DeferredBacklog> backlog = processing.deferrals()::backlog;
    Metric.DEFERRED.gauge(registry, () -> backlog.get().messages());
    Metric.DEFERRED_GROUPS.gauge(registry, () -> backlog.get().groups().size());
    Metric.DEFERRED_LARGEST_GROUP.gauge(registry, () -> backlog.get().largestGroup());
    Metric.DEFERRED_OLDEST.gauge(registry, () -> backlog.get().oldest().toMillis() / 1000.0);
    Metric.HANDLERS_HANGING.gauge(registry, () -> processing.watchdog().hanging().size());
  }

  @Override
  public void deferred(int messages) {
    deferrals.increment(messages);
  }

  @Override
  public void deferralRefused(GroupKey key, String reason) {
    refusals.increment();
    if (refusalLog.acquirePermission()) {
      LogEvent.DEFERRAL_REFUSED
          .line()
          .addKeyValue("topic", key.topic())
          .addKeyValue("message_group", key.name())
          .log(
              "cannot defer: topic={} message_group={}: {}. Other groups of its queue wait",
              key.topic(),
              key.name(),
              settingNames.apply(Passwords.masked(reason)));
    }
  }

  @Override
  public void handlerHangs(RawMessage raw, Throwable stack) {
    MessageFields.add(LogEvent.HANDLER_HANGS.line(), raw)
        .setCause(stack)
        .log(
            settingNames.apply(
                "handler hangs: topic={} message_group={} message_id={}: {}. The attempt fails after --handler-timeout"),
            raw.topic(),
            raw.messageGroup(),
            raw.messageId(),
            stack.getMessage());
  }
}
