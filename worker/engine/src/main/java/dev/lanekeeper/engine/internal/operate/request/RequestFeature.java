package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.core.consumer.Feature;
import dev.lanekeeper.core.consumer.Routine;
import dev.lanekeeper.core.consumer.Task;
import dev.lanekeeper.core.consumer.WorkerRuntime;
import dev.lanekeeper.core.process.Processing;
import dev.lanekeeper.core.schedule.Deadline;
import dev.lanekeeper.core.shared.Member;
import dev.lanekeeper.core.store.consumer.PendingWork;
import dev.lanekeeper.core.store.group.GroupState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;

/**
 * Lets a worker execute the requests of operators, and redrive parked groups by itself.
 * Thread-safe.
 */
public final class RequestFeature implements Feature {
  private static final Duration REDRIVE_INTERVAL = Duration.ofSeconds(5);

  private final Optional<KnownTypes> knownTypes;
  private final LongSupplier nanoTime;
  private volatile @Nullable RequestRunner runner;
  private volatile Optional<Deadline> nextRedrive = Optional.empty();

  public RequestFeature(Optional<KnownTypes> knownTypes, LongSupplier nanoTime) {
    this.knownTypes = knownTypes;
    this.nanoTime = nanoTime;
  }

  @Override
  public List<Task> tasks(WorkerRuntime worker) {
    Member member = worker.member();
    String name = member.consumerGroup();
    Jdbi jdbi = worker.database().jdbi();
    Processing processing = worker.processing();
    var handlers =
        RequestHandlers.of(
            worker.lanes(),
            processing.failureRun(),
            () -> worker.isStopping() || !member.gate().state().processes());
    var requests =
        new RequestRunner(worker.database(), name, member.id(), handlers, worker::fail, nanoTime);
    var actions =
        new RequestActions(
            jdbi,
            processing.redrives(),
            processing.processor().decoder(),
            worker.definition().handler());
    var redrives =
        new AutomaticRedrives(
            jdbi, name, requests, actions, worker.definition().settings().redriveAfter());
    var recoveries = new RecoveryRedrives(name, redrives, processing.failureRun(), nanoTime);
    BooleanSupplier hasNews = hasParkedNews(worker);
    runner = requests;
    return List.of(
        Task.urgent("requests", Task.SECOND.dividedBy(5), () -> requests.poll(actions))
            .onlyIf(() -> member.has(PendingWork.Kind.REQUEST) && requests.mayRun())
            .counting(requests::running),
        Task.background(
                "rejected types",
                REDRIVE_INTERVAL,
                () ->
                    knownTypes
                        .filter(_ -> mayRedrive(worker))
                        .ifPresent(redrives::redriveKnownTypes))
            .onlyIf(hasParkedNews(worker)),
        Task.background("parked groups", REDRIVE_INTERVAL, () -> redriveDueGroups(worker, redrives))
            .onlyIf(() -> hasNews.getAsBoolean() || isRedriveDue()),
        Task.background(
            "recoveries",
            Task.SECOND.dividedBy(2),
            () -> recoveries.run(worker.counts().recoverable())));
  }

  /** Like {@link Routine#isDue}, but also true after the count of parked groups has changed. */
  private static BooleanSupplier hasParkedNews(WorkerRuntime worker) {
    BooleanSupplier isDue = worker.routine().isDue();
    AtomicLong seen = new AtomicLong();
    return () -> {
      long parked = worker.counts().groups().getOrDefault(GroupState.PARKED, 0L);
      return seen.getAndSet(parked) != parked || isDue.getAsBoolean();
    };
  }

  private boolean isRedriveDue() {
    return nextRedrive.filter(due -> due.remaining().isZero()).isPresent();
  }

  private void redriveDueGroups(WorkerRuntime worker, AutomaticRedrives redrives) {
    long exhausted = 0;
    if (mayRedrive(worker) && !worker.definition().settings().redriveAfter().isEmpty()) {
      nextRedrive = redrives.run().map(wait -> Deadline.after(wait, nanoTime));
      exhausted = redrives.exhausted();
    }
    worker.events().setExhaustedRedrives(exhausted);
  }

  private boolean mayRedrive(WorkerRuntime worker) {
    return worker.counts().groups().containsKey(GroupState.PARKED)
        && runner != null
        && runner.mayRun();
  }

  @Override
  public void stop(Duration limit) throws InterruptedException {
    if (runner != null) {
      runner.close(limit);
    }
  }
}
