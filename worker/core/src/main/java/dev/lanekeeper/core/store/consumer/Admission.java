package dev.lanekeeper.core.store.consumer;

import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.store.deferred.DeferredGroup;
import dev.lanekeeper.core.store.deferred.DeferredMessages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Lets a worker receive only while its topic, handler, rules and application database agree with
 * those of the other live workers. Different handlers would each get a part of the messages. With
 * different tags, each worker would skip the other's messages. With different keys, each would
 * repeat or overtake them. Workers that pop and workers that pull would receive the same queue at
 * once. One thread updates this class; any thread may read it.
 *
 * <p>No lock is needed. A worker first writes a heartbeat without a disagreement, and then reads
 * the rows of the others. Of two workers that do this concurrently, at least one sees the other,
 * and waits.
 */
public final class Admission {

  private final String consumerGroup;
  private final Subscription own;
  private final String ownName;
  private final Spelling spelling;
  private final Runnable preparation;
  private final ConsumerListener listener;
  private final Gate gate;
  private volatile Optional<Condition> disagreement = Optional.empty();

  private Optional<Condition> differentHandlers = Optional.empty();
  private boolean hasWaited;
  private boolean isFinishing;

  private record Subscription(
      WorkerRow.Identity worker, ConsumerRules rules, WorkerSite site, HandlerBuild handler) {
    private static final Comparator<Subscription> PRIORITY =
        Comparator.comparing(Subscription::sortKey).thenComparing(it -> it.handler.name());

    static Optional<Subscription> of(WorkerRow row) {
      Optional<WorkerSite> site = row.health().flatMap(WorkerHealth::site);
      return row.health()
          .flatMap(WorkerHealth::rules)
          .flatMap(rules ->
              site.map(known -> new Subscription(row.identity(), rules, known, row.handler())));
    }

    String topic() {
      return worker.topic();
    }

    /** Breaks the tie between waiting workers in the same way in every process. */
    boolean hasPriorityOver(Subscription other) {
      return PRIORITY.compare(this, other) > 0;
    }

    private String sortKey() {
      return topic() + rules.byLabel() + worker.pulls() + site.database();
    }
  }

  /**
   * Creates the admission of a worker that may not receive yet.
   *
   * @param spelling names settings as the user writes them
   * @param preparation runs before the worker may receive. If it throws, the worker keeps waiting
   */
  public Admission(
      WorkerRow.Identity worker,
      ConsumerRules rules,
      WorkerSite site,
      Optional<HandlerBuild> handler,
      Spelling spelling,
      Runnable preparation,
      ConsumerListener listener,
      Gate gate) {
    this.preparation = preparation;
    this.consumerGroup = worker.consumerGroup();
    this.own =
        new Subscription(
            worker, rules, site, handler.orElseGet(() -> HandlerBuild.named(worker.handlers())));
    this.ownName = name(worker);
    this.spelling = spelling;
    this.listener = listener;
    this.gate = gate;
    withdraw();
  }

  private void withdraw() {
    gate.set(Hindrance.NOT_ADMITTED, true);
    gate.set(Hindrance.EARLIER_RULES, true);
  }

  /** Adds the worker's rules, and the reason why it waits, to the health that it reports. */
  public WorkerHealth describe(WorkerHealth health) {
    return new WorkerHealth(
        Stream.concat(health.conditions().stream(), disagreement.stream()).toList(),
        health.backlog(),
        Optional.of(own.rules),
        health.advice(),
        Optional.of(own.site),
        Optional.of(own.handler),
        health.waits(),
        health.confirmedPause());
  }

  /**
   * Compares the worker with the others. Call this after a heartbeat has stored {@link #describe}.
   */
  public void update(Jdbi jdbi) {
    Optional<Condition> reported = disagreement;
    List<WorkerRow> live =
        jdbi.withHandle(handle -> new WorkerRows().list(handle, consumerGroup)).stream()
            .filter(WorkerRow::isAlive)
            .toList();
    disagreement = findDisagreement(live);
    compareHandlers(live);
    if (disagreement.isPresent()) {
      withdraw();
      hasWaited = true;
      if (!disagreement.equals(reported)) {
        listener.rulesDiffer(disagreement.get());
      }
    } else if (reported.isEmpty() && gate.has(Hindrance.EARLIER_RULES)) {
      prepare(jdbi);
      if (gate.set(Hindrance.NOT_ADMITTED, false) && hasWaited) {
        listener.rulesAgree();
      }
    }
  }

  /** Reports other builds. They keep no worker waiting, because every rolling update has two. */
  private void compareHandlers(List<WorkerRow> live) {
    Optional<Condition> current = RunningHandlers.of(live).condition();
    if (!current.equals(differentHandlers)) {
      differentHandlers = current;
      current.ifPresent(listener::handlersDiffer);
    }
  }

  private void prepare(Jdbi jdbi) {
    long deferred = jdbi.withHandle(this::countDeferredInOldGroups);
    if (deferred == 0) {
      preparation.run();
      gate.set(Hindrance.EARLIER_RULES, false);
    } else if (!isFinishing) {
      listener.finishingDeferred(deferred);
    }
    isFinishing = deferred > 0;
  }

  /**
   * Counts the deferred messages whose successors would get another group. The old group key stays
   * recorded until the preparation, so every worker that starts meanwhile finds them too.
   */
  private long countDeferredInOldGroups(Handle handle) {
    boolean regroups =
        own.rules
            .changedSince(new RecordedRules().read(handle, consumerGroup))
            .contains(Rule.GROUP_KEY);
    return new DeferredMessages()
        .groups(handle, consumerGroup).stream()
            .filter(group -> regroups || !group.key().topic().equals(own.topic()))
            .mapToLong(DeferredGroup::messages)
            .sum();
  }

  private Optional<Condition> findDisagreement(List<WorkerRow> live) {
    boolean allWait = live.stream().allMatch(Admission::isWaiting);
    for (WorkerRow worker : live) {
      Optional<Subscription> reported = Subscription.of(worker);
      if (reported.isEmpty()) {
        continue;
      }
      Subscription other = reported.get();
      // A worker that receives does not yield to one that is starting, whose state is still paused.
      boolean takesPrecedence =
          !gate.has(Hindrance.NOT_ADMITTED)
              ? worker.state() == WorkerState.RECEIVING
              : !isWaiting(worker) || (allWait && other.hasPriorityOver(own));
      List<String> differences = differences(other);
      if (takesPrecedence && !differences.isEmpty()) {
        return Optional.of(condition(worker, differences));
      }
    }
    return Optional.empty();
  }

  private static boolean isWaiting(WorkerRow worker) {
    return worker.health().flatMap(WorkerHealth::differentRules).isPresent();
  }

  private List<String> differences(Subscription other) {
    List<String> differences = new ArrayList<>();
    if (!own.topic().equals(other.topic())) {
      differences.add(difference("topic", own.topic(), other.topic()));
    }
    if (own.handler.hasOtherNamesThan(other.handler)) {
      differences.add(difference("handler", own.handler.name(), other.handler.name()));
    }
    if (own.worker.pulls() != other.worker.pulls()) {
      differences.add(
          difference(
              spelling.of(CoreSettings.MODE.name()), own.worker.mode(), other.worker.mode()));
    }
    if (own.site.hasOtherDatabaseThan(other.site)) {
      differences.add(
          difference("application database", own.site.database(), other.site.database()));
    }
    for (Rule rule : own.rules.changedSince(other.rules)) {
      differences.add(
          difference(spelling.of(rule.setting()), own.rules.get(rule), other.rules.get(rule)));
    }
    return differences;
  }

  private static String difference(String setting, String value, String otherValue) {
    return setting + " \"" + value + "\" instead of \"" + otherValue + "\"";
  }

  private Condition condition(WorkerRow other, List<String> differences) {
    return new Condition(
        Condition.Kind.DIFFERENT_RULES,
        "Workers have different rules",
        "The worker on "
            + ownName
            + " has "
            + String.join(" and ", differences)
            + ", unlike the worker on "
            + name(other.identity())
            + ". It does not receive until the workers with other rules have stopped. Finish the update, or give all workers the same settings. Another service needs its own consumer group.");
  }

  private static String name(WorkerRow.Identity worker) {
    return worker.host() + " (process " + worker.processId() + ")";
  }
}
