package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.config.StoredAdvice;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.group.GroupQueries;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.engine.Operations;
import dev.lanekeeper.engine.ParkedGroupDetails;
import dev.lanekeeper.engine.RedriveResult;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.operate.BulkSelection;
import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import dev.lanekeeper.engine.internal.operate.DeadLetters;
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.LossDecision;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.SkipHeadAction;
import dev.lanekeeper.engine.internal.operate.StateAction;
import dev.lanekeeper.engine.internal.operate.request.ItemOutcome;
import dev.lanekeeper.engine.internal.operate.request.ItemResult;
import dev.lanekeeper.engine.internal.operate.request.Request;
import dev.lanekeeper.engine.internal.operate.request.RequestClient;
import dev.lanekeeper.engine.internal.operate.request.RequestItem;
import dev.lanekeeper.engine.internal.store.DeadLetterSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Runs the operator actions of the public API with the same code as the commands of {@code
 * worker.jar}. Thread-safe.
 */
record EngineOperations(EngineConsumer consumer, Operator operator, Spelling spelling)
    implements Operations {
  @Override
  public List<ParkedGroupDetails> parkedGroups(int limit) {
    if (limit < 1) {
      throw new IllegalArgumentException("the limit has to be at least 1");
    }
    return read((parked, handle) -> parked.oldest(handle, limit));
  }

  @Override
  public Optional<ParkedGroupDetails> parkedGroup(String messageGroup) {
    return read((parked, handle) -> parked.find(handle, messageGroup));
  }

  @Override
  public Optional<byte[]> payload(String messageGroup) {
    return read((parked, handle) -> parked.payload(handle, messageGroup));
  }

  @Override
  public void pause() {
    run(jdbi ->
        new ConsumerOperations(jdbi).pause(consumer.storedName(), operator, Optional.empty()));
  }

  @Override
  public void resume() {
    run(jdbi -> new ConsumerOperations(jdbi).resume(consumer.storedName(), operator));
  }

  @Override
  public void acceptLoss() {
    run(jdbi ->
        new ConsumerOperations(jdbi).resume(consumer.storedName(), operator, LossDecision.ACCEPT));
  }

  @Override
  public void pauseGroup(String messageGroup) {
    run(jdbi -> new GroupOperations(jdbi).execute(key(messageGroup), StateAction.PAUSE, operator));
  }

  @Override
  public void resumeGroup(String messageGroup) {
    run(jdbi -> new GroupOperations(jdbi).execute(key(messageGroup), StateAction.RESUME, operator));
  }

  @Override
  public String skipHead(String messageGroup, String eventId) {
    return ApiFailures.call(
        spelling,
        () ->
            new GroupOperations(consumer.database().jdbi())
                .execute(
                    key(messageGroup), new SkipHeadAction(ExpectedHead.event(eventId)), operator));
  }

  @Override
  public RedriveResult redriveWithResult(String messageGroup) throws InterruptedException {
    return ApiFailures.call(spelling, () -> redrive(consumer.database(), key(messageGroup)));
  }

  @Override
  public RedriveResult redriveAll() throws InterruptedException {
    return ApiFailures.call(spelling, () -> redriveAll(consumer.database()));
  }

  private RedriveResult redriveAll(SqlDatabase database) throws InterruptedException {
    BlockedGroups blocked = new BlockedGroups(database.reading());
    BulkSelection selection =
        blocked.withoutRisky(
            blocked.parked(
                consumer.storedName(), consumer.topic(), Optional.empty(), Optional.empty()));
    List<String> problems = new ArrayList<>();
    List<ItemResult> results = List.of();
    if (!selection.groups().isEmpty()) {
      results =
          request(
              database,
              Request.Kind.REDRIVE,
              selection.groups().stream().map(RequestItem::of).toList());
      int left = consumer.parkedGroups().size() - selection.leftOut().size();
      if (left > 0) {
        problems.add(CountText.of(left, "group") + " still parked: " + firstProblem(results));
      }
    }
    for (BulkSelection.Risk risk : BulkSelection.Risk.values()) {
      List<String> names =
          selection.leftOutFor(risk).stream().map(group -> group.key().name()).toList();
      if (!names.isEmpty()) {
        problems.add(names + " " + risk.explanation());
      }
    }
    return new Redriven(
        processed(results), problems.stream().reduce((first, next) -> first + "; " + next));
  }

  private RedriveResult redrive(SqlDatabase database, GroupKey key) throws InterruptedException {
    BlockedGroups groups = new BlockedGroups(database.reading());
    BlockedGroup group =
        groups.parked(key).orElseThrow(() -> new NotPossibleException(key + " is not parked"));
    List<ItemResult> results =
        request(database, Request.Kind.REDRIVE, List.of(RequestItem.of(group)));
    return new Redriven(processed(results), groups.parked(key).map(_ -> firstProblem(results)));
  }

  @Override
  public RedriveResult replayDeadLetters() throws InterruptedException {
    return ApiFailures.call(spelling, () -> replayDeadLetters(consumer.database()));
  }

  private RedriveResult replayDeadLetters(SqlDatabase database) throws InterruptedException {
    List<RequestItem> items = new ArrayList<>();
    List<String> partlyApplied = new ArrayList<>();
    for (DeadLetterSummary letter :
        new DeadLetters(database.reading()).list(consumer.storedName())) {
      if (letter.reason().equals(Reason.PARTLY_APPLIED.label())) {
        partlyApplied.add(letter.name());
      } else {
        items.add(RequestItem.of(letter));
      }
    }
    List<ItemResult> results =
        items.isEmpty() ? List.of() : request(database, Request.Kind.REPLAY, items);
    List<ItemOutcome> failed =
        results.stream().map(ItemResult::outcome).filter(outcome -> !outcome.isDone()).toList();
    long left = new GroupQueries(database.reading(), consumer.storedName()).counts().dead();
    StringJoiner reason = new StringJoiner("; ").setEmptyValue("replay again");
    if (!failed.isEmpty()) {
      reason.add(StoredAdvice.render(failed.getFirst().detail(), spelling));
    }
    if (!partlyApplied.isEmpty()) {
      reason.add(
          partlyApplied
              + " left out, because they may be partly applied; replay or discard them by name");
    }
    return new Redriven(
        results.size() - failed.size(),
        left == 0
            ? Optional.empty()
            : Optional.of(CountText.of(left, "dead letter") + " left: " + reason));
  }

  private List<ItemResult> request(SqlDatabase database, Request.Kind kind, List<RequestItem> items)
      throws InterruptedException {
    List<ItemResult> results = new ArrayList<>();
    try (RequestClient client =
        new RequestClient(
            database,
            consumer.storedName(),
            false,
            consumer::requestActions,
            consumer
                .worker()
                .filter(worker -> !worker.isStopping())
                .map(worker -> worker::runAsHandler))) {
      client.submit(Request.of(kind, operator, Request.Limits.NONE), items).await(results::add);
    }
    return results;
  }

  private String firstProblem(List<ItemResult> results) {
    return results.stream()
        .map(result -> result.outcome().detail())
        .filter(detail -> !detail.isEmpty())
        .findFirst()
        .map(error -> StoredAdvice.render(error, spelling))
        .orElse(results.isEmpty() ? "the redrive was stopped" : "a new message has parked it");
  }

  private static int processed(List<ItemResult> results) {
    return results.stream().mapToInt(ItemResult::processed).sum();
  }

  private record Redriven(int processedMessages, Optional<String> problem)
      implements RedriveResult {}

  private <T> T read(BiFunction<ParkedGroups, Handle, T> query) {
    return ApiFailures.call(
        spelling,
        () -> {
          ParkedGroups parked = new ParkedGroups(consumer.storedName(), consumer.topic(), spelling);
          return consumer.database().reading().withHandle(handle -> query.apply(parked, handle));
        });
  }

  private void run(Consumer<Jdbi> action) {
    ApiFailures.run(spelling, () -> action.accept(consumer.database().jdbi()));
  }

  private GroupKey key(String messageGroup) {
    return new GroupKey(consumer.storedName(), consumer.topic(), messageGroup);
  }
}
