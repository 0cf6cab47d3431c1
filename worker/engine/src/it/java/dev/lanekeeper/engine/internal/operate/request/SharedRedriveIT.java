package dev.lanekeeper.engine.internal.operate.request;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.HandlerWatchdog;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.request.RequestProgress.State;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RequestWorker;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Several workers share the groups of one redrive. */
@ParameterizedClass
@EachDatabase
class SharedRedriveIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String ID = "request-1";
  private static final int GROUPS = 10;

  /** One of these is left to new messages. */
  private static final int HANDLERS = 3;

  private final List<RequestWorker> workers = new ArrayList<>();
  private final CountDownLatch latch = new CountDownLatch(1);
  private final Set<String> blocked = ConcurrentHashMap.newKeySet();
  private final DatabaseProduct product;
  private final ProcessingFixture fixture;
  private final Requests requests;

  SharedRedriveIT(DatabaseProduct product) {
    this.product = product;
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    requests = new Requests(fixture.database(), CONSUMER_GROUP);
    fixture.handlerDoes((_, _) -> {
      throw new RejectedMessageException("not yet");
    });
    for (int i = 0; i < GROUPS; i++) {
      fixture.process(sequenced("G" + i, 1));
      fixture.process(sequenced("G" + i, 2));
    }
    fixture.handlerSucceeds();
  }

  @AfterEach
  void close() {
    latch.countDown();
    workers.forEach(RequestWorker::close);
    fixture.close();
  }

  @Test
  void allWorkersRedriveAndLeaveAHandlerToNewMessages() {
    blockTwoWorkers();

    assertThat(workers.get(0).receive(sequenced("new", 1)))
        .succeedsWithin(TIMEOUT)
        .isInstanceOf(Outcome.Applied.class);
    latch.countDown();

    assertThat(awaitEnd(State.DONE).processed()).isEqualTo(2 * GROUPS);
    IntStream.range(0, GROUPS)
        .forEach(i -> assertThat(fixture.effects("G" + i)).containsExactly("1", "2"));
    assertThat(fixture.query("select messages from operator_action"))
        .hasSize(GROUPS)
        .containsOnly("2");
  }

  @Test
  void stopEndsEveryWorkerAfterItsCurrentMessages() {
    blockTwoWorkers();

    requests.stop(ID);
    latch.countDown();

    assertThat(requests.results(awaitEnd(State.STOPPED), 0))
        .extracting(ItemResult::processed)
        .containsExactly(1, 1, 1, 1);
    assertThat(requests.unfinished(ID)).hasSize(GROUPS);
    assertThat(fixture.query("select event_id from effect_log")).hasSize(4);
  }

  @Test
  void slowGroupDelaysNeitherTheOthersNorTheProgress() {
    handlerBlocks("G0");
    submit(Request.Limits.NONE);
    startWorker();

    await().atMost(TIMEOUT).until(() -> progress().finished() == GROUPS - 1);

    assertThat(requests.results(progress(), 0)).as("results keep their order").isEmpty();
    assertThat(fixture.query("select finished from operator_request"))
        .as("the position of the first unfinished item")
        .containsExactly("0");
  }

  @Test
  void noWorkerPassesAFailedCanary() {
    handlerThrows(
        "G1",
        () -> {
          throw new IllegalStateException("still broken");
        });
    submit(new Request.Limits(Optional.of(3), Optional.empty()));
    startWorker();
    startWorker();

    awaitEnd(State.CANARY_FAILED);

    assertThat(fixture.query("select distinct message_group from effect_log"))
        .containsExactlyInAnyOrder("G0", "G2");
  }

  @Test
  void rateHoldsForAllWorkersTogether() {
    startWorker();
    startWorker();
    long start = System.nanoTime();
    submit(new Request.Limits(Optional.empty(), Optional.of(10.0)));

    awaitEnd(State.DONE);

    // Twenty messages; each worker starts its first one at once.
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(1300));
  }

  @Test
  void deadlockIsRepeatedInsteadOfEndingTheRequest() {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    handlerThrows(
        "G0",
        () -> {
          if (isFirst.getAndSet(false)) {
            throw new IllegalStateException(new SQLException("deadlock detected", "40P01"));
          }
        });
    submit(Request.Limits.NONE);
    startWorker();

    assertThat(awaitEnd(State.DONE).failed()).isZero();
  }

  @Test
  void hangingHandlerFailsOnlyItsGroup() {
    handlerBlocks("G0");
    submit(Request.Limits.NONE);
    RequestWorker worker = startWorker();
    await().atMost(TIMEOUT).until(() -> progress().finished() == GROUPS - 1 && !blocked.isEmpty());

    worker.processing().watchdog().check(HandlerWatchdog.Limits.of(Duration.ZERO));

    awaitEnd(State.DONE);
    assertThat(requests.failures(ID, GROUPS))
        .singleElement()
        .asString()
        .contains("G0", "--handler-timeout");
  }

  @Test
  void onlyTheMessageThatCrashesEveryWorkerFails() {
    handlerThrows(
        "G1",
        () -> {
          throw new OutOfMemoryError("as instructed");
        });
    submit(Request.Limits.NONE);

    for (int i = 0; i < RequestClaims.MAX_CRASHES; i++) {
      RequestWorker worker = startWorker();
      await().atMost(TIMEOUT).until(() -> !worker.fatalErrors().isEmpty());
      worker.close();
      fixture.backdateAttempts();
      execute("update request_item set leased_until = timestamp '2020-01-01 00:00:00'");
    }
    startWorker();

    awaitEnd(State.DONE);
    assertThat(requests.failures(ID, GROUPS))
        .singleElement()
        .asString()
        .contains("G1", "3 processes died");
  }

  @Test
  void requestThatItsOwnerDoesNotShareIsContinuedOnlyAfterItsClaim() {
    submit(Request.Limits.NONE);
    execute(
        "update operator_request set state = 'started', finished = 4, owner = 'second', shared_by = 'first', leased_until = timestamp '2037-01-01 00:00:00'");
    assertThat(progress().admits("first", true)).isFalse();

    execute("update operator_request set leased_until = timestamp '2020-01-01 00:00:00'");
    startWorker();

    assertThat(awaitEnd(State.DONE).processed()).isEqualTo(2 * (GROUPS - 4));
  }

  private void blockTwoWorkers() {
    handlerBlocks("G");
    submit(Request.Limits.NONE);
    startWorker();
    startWorker();
    await().atMost(TIMEOUT).until(() -> blocked.size() == 2 * (HANDLERS - 1));
  }

  private void handlerBlocks(String prefix) {
    assumeFalse(product == DatabaseProduct.H2, "H2 runs one transaction at a time");
    fixture.handlerDoes((message, _) -> {
      if (message.messageGroup().startsWith(prefix)) {
        blocked.add(message.messageGroup());
        latch.await();
      }
      return Optional.empty();
    });
  }

  private void handlerThrows(String group, Runnable failure) {
    fixture.handlerDoes((message, _) -> {
      if (message.messageGroup().equals(group)) {
        failure.run();
      }
      return Optional.empty();
    });
  }

  private RequestWorker startWorker() {
    RequestWorker worker = new RequestWorker(fixture, HANDLERS).polling();
    workers.add(worker);
    return worker;
  }

  private void submit(Request.Limits limits) {
    BlockedGroups groups = new BlockedGroups(fixture.database().reading());
    List<RequestItem> items =
        IntStream.range(0, GROUPS)
            .mapToObj(
                i -> RequestItem.of(groups.parked(ProcessingFixture.key("G" + i)).orElseThrow()))
            .toList();
    Request request =
        new Request(ID, Request.Kind.REDRIVE, new Operator("operator", "fixed"), limits);
    fixture
        .database()
        .jdbi()
        .useTransaction(handle -> new RequestRows(CONSUMER_GROUP).insert(handle, request, items));
  }

  private void execute(String sql) {
    fixture.database().jdbi().useHandle(handle -> handle.execute(sql));
  }

  private RequestProgress progress() {
    return requests.find(ID).orElseThrow();
  }

  private RequestProgress awaitEnd(State expected) {
    RequestProgress end = await().atMost(TIMEOUT).until(this::progress, RequestProgress::hasEnded);
    assertThat(end.state()).as("%s", requests.failures(ID, GROUPS)).isEqualTo(expected);
    return end;
  }
}
