package dev.lanekeeper.core.consumer;

import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.shared.Member;
import dev.lanekeeper.core.store.consumer.Admission;
import dev.lanekeeper.core.store.consumer.Condition;
import dev.lanekeeper.core.store.consumer.ConsumerListener;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.WorkerHealth;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerSite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jdbi.v3.core.Jdbi;

/** The heartbeat of a worker without threads. Each {@link #beat} is five seconds after the last. */
public final class TestHeartbeat implements ConsumerListener {

  final String id = UUID.randomUUID().toString();
  final Set<String> disconnected = new HashSet<>();
  public final Gate gate = new Gate();
  final Member member;
  final Heartbeat heartbeat;
  final PeerWatch peers;
  final Admission admission;
  public final List<String> events = new ArrayList<>();
  boolean paused;
  int running = 3;
  public WorkerHealth health = WorkerHealth.GOOD;
  private final Jdbi jdbi;
  private long now;

  public TestHeartbeat(Jdbi jdbi, String topic, ConsumerRules rules, String... handlers) {
    this.jdbi = jdbi;
    WorkerRow.Identity identity =
        new WorkerRow.Identity("shop", topic, "host", 17, "1.0", "simple", List.of(handlers));
    admission =
        new Admission(
            identity,
            rules,
            new WorkerSite("", "", "", "", ""),
            Optional.empty(),
            Spelling.COMMAND_LINE,
            () -> events.add("admitted"),
            this,
            gate);
    member = new Member("shop", id, gate, () -> now);
    heartbeat = new Heartbeat(jdbi, jdbi, member, identity, admission);
    peers = new PeerWatch(jdbi, member, Duration.ofMinutes(5), () -> now);
  }

  Heartbeat.Status status() {
    return new Heartbeat.Status(paused, running, health);
  }

  public void start() {
    heartbeat.start(status());
  }

  public void end() {
    heartbeat.end();
  }

  public void beat() {
    now += Duration.ofSeconds(5).toNanos();
    heartbeat.run(this::status);
  }

  /** Writes a heartbeat in each of several seconds, and then judges the other workers. */
  void beatSteadily(int seconds) {
    for (int second = 0; second < seconds; second++) {
      now += Duration.ofSeconds(1).toNanos();
      heartbeat.run(this::status);
    }
    peers.check(disconnected::contains);
  }

  boolean mayHaveCrashed() {
    peers.check(disconnected::contains);
    return !peers.crashed().isEmpty();
  }

  /** Lets two hours pass, in which only the worker with this id reports. */
  public void hoursPass(String reporting) {
    execute(
        "update worker set started_at = started_at - interval '2' hour,"
            + " heartbeat_at = case when id = '"
            + reporting
            + "' then heartbeat_at else heartbeat_at - interval '2' hour end");
  }

  public void addAnother(String id, String state, String heartbeatSeconds) {
    execute(
        "insert into worker (consumer_group, id, topic, host, process_id, version, mode, state,"
            + " running, started_at, heartbeats, heartbeat_at) values ('shop', '"
            + id
            + "', 'orders', 'host', 2, '1.0', 'simple', '"
            + state
            + "', 0, current_timestamp, 100, current_timestamp + interval '"
            + heartbeatSeconds
            + "' second)");
  }

  private void execute(String sql) {
    jdbi.useHandle(handle -> handle.execute(sql));
  }

  @Override
  public void rulesDiffer(Condition disagreement) {
    events.add(disagreement.detail());
  }
}
