package dev.lanekeeper.core.consumer;

import static dev.lanekeeper.core.consumer.Task.SECOND;
import static dev.lanekeeper.core.consumer.Task.urgent;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.process.PendingWrites;
import dev.lanekeeper.core.process.WaitingMessages;
import dev.lanekeeper.core.process.effect.ClaimRenewals;
import dev.lanekeeper.core.receive.PauseWatch;
import dev.lanekeeper.core.receive.Receiver;
import dev.lanekeeper.core.schedule.TimeSource;
import dev.lanekeeper.core.shared.Member;
import dev.lanekeeper.core.shared.SharedDatabase;
import dev.lanekeeper.core.store.consumer.Admission;
import dev.lanekeeper.core.store.consumer.ConsumerPauses;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.HandlerBuild;
import dev.lanekeeper.core.store.consumer.PendingWork.Kind;
import dev.lanekeeper.core.store.consumer.WaitReport;
import dev.lanekeeper.core.store.consumer.WorkerHealth;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerSite;
import dev.lanekeeper.core.telemetry.ConsumerEvents;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jdbi.v3.core.Jdbi;

/**
 * A consumer's place among the workers of its consumer group: whether it may work, its row in the
 * database, and which other workers are gone. Thread-safe.
 */
final class Membership {

  final Heartbeat heartbeat;
  final PeerWatch peers;
  final PauseWatch pause;
  private final SqlDatabase database;
  private final SharedDatabase shared;
  private final Member member;
  private final Gate gate;

  Membership(
      ConsumerDefinition consumer,
      Member member,
      SqlDatabase database,
      SharedDatabase shared,
      WaitingMessages waiting,
      ConsumerRules keyRules,
      OnUnknownEffect onUnknownEffect,
      Optional<HandlerBuild> build,
      ConsumerEvents events,
      TimeSource time) {
    String name = member.consumerGroup();
    Jdbi jdbi = database.jdbi();
    Jdbi polling = shared.polling();
    var identity =
        new WorkerRow.Identity(
            name,
            consumer.topic(),
            ProcessInfo.host(),
            ProcessHandle.current().pid(),
            ProcessInfo.version(),
            consumer.transport().label(),
            consumer.handlerNames());
    Runnable preparation =
        () -> {
          WorkerRules.record(jdbi, name, keyRules, consumer.spelling());
          // Commands trust these settings, so a worker that waits must not record its own.
          new WorkerSettings(jdbi, name).record(consumer.handlerNames(), onUnknownEffect);
          waiting.regroupParkedQueues();
        };
    WorkerSite site =
        WorkerSite.of(
            database, consumer.requireBroker(), consumer.settings().mode(), consumer.nameServers());
    this.database = database;
    this.shared = shared;
    this.member = member;
    this.gate = member.gate();
    var admission =
        new Admission(
            identity, keyRules, site, build, consumer.spelling(), preparation, events, gate);
    this.heartbeat = new Heartbeat(jdbi, shared.reserved(), member, identity, admission);
    this.pause =
        new PauseWatch(
            () -> polling.withHandle(handle -> new ConsumerPauses().current(handle, name)),
            events,
            gate);
    this.peers =
        new PeerWatch(
            jdbi, member, consumer.settings().get(CoreSettings.CAUTIOUS_START), time::nanoTime);
  }

  /** Registers the worker, and throws if that fails. */
  void join() {
    heartbeat.start(new Heartbeat.Status(false, 0, WorkerHealth.GOOD.with(WaitReport.NONE)));
    pause.poll(); // Only now, because a pause waits only for workers that have a row.
    shared.join(member);
    peers.check(_ -> false);
  }

  List<Task> tasks(
      Receiver receiver,
      Optional<Handover> handover,
      ClaimRenewals renewals,
      PendingWrites pendingWrites,
      Supplier<Heartbeat.Status> status) {
    return List.of(
        new Task("a pause", true, () -> SECOND.dividedBy(gate.has(Hindrance.PAUSED) ? 1 : 5), pause)
            .always()
            .onlyIf(() -> gate.has(Hindrance.PAUSED) || member.has(Kind.PAUSE)),
        urgent("claims of calls", ClaimRenewals.INTERVAL, () -> renewals.renew(shared.reserved()))
            .always(),
        urgent("heartbeats", SECOND.dividedBy(2), this::requireHeartbeats),
        urgent(
                "crashed workers",
                PeerWatch.POLL_INTERVAL,
                () -> peers.check(receiver::isDisconnected))
            .always()
            .onlyIf(() ->
                peers.isDue() || (member.has(Kind.SILENT_WORKER) && !gate.has(Hindrance.PAUSED))),
        urgent("other workers", SECOND, () -> heartbeat.run(status))
            .always()
            .atStop(() -> {
              pendingWrites.flush();
              heartbeat.end();
              handover.ifPresent(Handover::reportRest);
            }));
  }

  /** Returns whether the heartbeats are late. They wait neither for handlers nor for the pool. */
  boolean missesHeartbeats() {
    return !database.isEmbedded() && !member.isSteadyFor(Duration.ZERO);
  }

  /**
   * Throws unless the database accepts writes. Other statements cannot show that: reads pass on a
   * replica, and waits for a lock or a pool are no outage.
   */
  void requireHeartbeats() {
    if (missesHeartbeats()) {
      throw new EnvironmentException(
          "the database accepts no heartbeat: it is unavailable, read-only or locked");
    }
  }
}
