package dev.lanekeeper.engine.internal.consumer;

import static dev.lanekeeper.engine.internal.consumer.Task.SECOND;
import static dev.lanekeeper.engine.internal.consumer.Task.urgent;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.engine.internal.gate.Gate;
import dev.lanekeeper.engine.internal.gate.Hindrance;
import dev.lanekeeper.engine.internal.operate.WorkerSettings;
import dev.lanekeeper.engine.internal.process.effect.ClaimRenewals;
import dev.lanekeeper.engine.internal.receive.PauseWatch;
import dev.lanekeeper.engine.internal.settings.EngineSetting;
import dev.lanekeeper.engine.internal.shared.Member;
import dev.lanekeeper.engine.internal.store.consumer.Admission;
import dev.lanekeeper.engine.internal.store.consumer.ConsumerPauses;
import dev.lanekeeper.engine.internal.store.consumer.PendingWork.Kind;
import dev.lanekeeper.engine.internal.store.consumer.WorkerHealth;
import dev.lanekeeper.engine.internal.store.consumer.WorkerRow;
import dev.lanekeeper.engine.internal.store.consumer.WorkerRows;
import dev.lanekeeper.engine.internal.store.consumer.WorkerSite;
import dev.lanekeeper.engine.internal.telemetry.ConsumerEvents;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jdbi.v3.core.Jdbi;

/**
 * A consumer's place among the workers of its consumer group: whether it may work, its row in the
 * database, and which other workers are gone. Thread-safe.
 */
final class Membership {

  final Heartbeat heartbeat;
  final PeerWatch peers;
  final Standby standby;
  final PauseWatch pause;
  private final ConsumerContext context;
  private final Pipeline pipeline;
  private final Member member;
  private final Gate gate;

  Membership(ConsumerContext context, Pipeline pipeline) {
    String name = context.name();
    Jdbi jdbi = context.database().jdbi();
    Jdbi polling = context.shared().polling();
    ConsumerDefinition consumer = context.definition();
    ConsumerEvents events = context.monitoring().consumerEvents;
    var identity =
        new WorkerRow.Identity(
            name,
            context.topic(),
            ProcessInfo.host(),
            ProcessHandle.current().pid(),
            ProcessInfo.version(),
            consumer.transport().label(),
            consumer.handlerNames());
    Runnable preparation =
        () -> {
          WorkerRules.record(jdbi, name, pipeline.keyRules(), consumer.spelling());
          pipeline.processing().waiting().regroupParkedQueues();
        };
    WorkerSite site =
        WorkerSite.of(
            context.database(),
            context.engine().requireBroker(),
            context.settings().mode(),
            context.nameServers());
    this.context = context;
    this.pipeline = pipeline;
    this.member = context.member();
    this.gate = context.gate();
    this.pause =
        new PauseWatch(
            () -> polling.withHandle(handle -> new ConsumerPauses().current(handle, name)),
            events,
            gate);
    var admission =
        new Admission(
            identity,
            pipeline.keyRules(),
            site,
            context.engine().host().handlerBuild(context.topic()),
            consumer.spelling(),
            preparation,
            events,
            gate);
    this.heartbeat = new Heartbeat(jdbi, context.shared().reserved(), member, identity, admission);
    this.peers =
        new PeerWatch(
            jdbi,
            member,
            heartbeat,
            context.settings().duration(EngineSetting.CAUTIOUS_START),
            context::nanoTime);
    this.standby =
        new Standby(
            pipeline.processing().failureRun(),
            () -> polling.withHandle(handle -> new WorkerRows().others(handle, name, member.id())),
            gate,
            context::nanoTime);
  }

  /** Registers the worker, and throws if that fails. */
  void join() {
    new WorkerSettings(context.database().jdbi(), context.name())
        .record(context.definition().handlerNames(), pipeline.rules().onUnknownEffect());
    pause.run();
    heartbeat.start(new Heartbeat.Status(gate.has(Hindrance.PAUSED), 0, WorkerHealth.GOOD));
    context.shared().join(member);
    peers.check(worker -> false);
  }

  List<Task> tasks(Receiving receiving, Supplier<Heartbeat.Status> status) {
    return List.of(
        new Task("a pause", true, () -> SECOND.dividedBy(gate.has(Hindrance.PAUSED) ? 1 : 5), pause)
            .always()
            .onlyIf(() -> gate.has(Hindrance.PAUSED) || member.has(Kind.PAUSE)),
        urgent(
                "claims of calls",
                ClaimRenewals.INTERVAL,
                () -> pipeline.processing().renewals().renew(context.shared().reserved()))
            .always(),
        urgent("heartbeats", SECOND.dividedBy(2), this::requireHeartbeats),
        urgent(
                "crashed workers",
                PeerWatch.POLL_INTERVAL,
                () -> peers.check(receiving.receiver::isDisconnected))
            .always()
            .onlyIf(
                () ->
                    peers.isDue()
                        || (member.has(Kind.SILENT_WORKER) && !gate.has(Hindrance.PAUSED))),
        urgent("other workers", SECOND, () -> heartbeat.run(status.get()))
            .always()
            .atStop(
                () -> {
                  pipeline.processing().pendingWrites().flush();
                  heartbeat.end();
                  receiving.handover.ifPresent(Handover::reportRest);
                }));
  }

  /**
   * Throws unless the database accepts writes. Other statements cannot show that: reads pass on a
   * replica, and waits for a lock or a pool are no outage.
   */
  void requireHeartbeats() {
    if (!context.database().isEmbedded() && !member.isSteadyFor(Duration.ZERO)) {
      throw new EnvironmentException(
          "the database accepts no heartbeat: it is unavailable, read-only or locked");
    }
  }
}
