package dev.lanekeeper.worker.console;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static dev.lanekeeper.testing.ProcessingFixture.key;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.api.UnknownOutcomeException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.store.consumer.HandlerBuild;
import dev.lanekeeper.core.store.consumer.WaitReport;
import dev.lanekeeper.core.store.consumer.WorkerHealth;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.consumer.WorkerState;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.SkipHeadAction;
import dev.lanekeeper.engine.internal.operate.StateAction;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestRequests;
import dev.lanekeeper.worker.config.Login;
import dev.lanekeeper.worker.operate.CommandHints;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A console on a consumer group that has an example of each state an operator may see. */
final class StuckShop implements AutoCloseable {
  static final String MARKUP = "<b id=\"injected\">bold</b><script>document.title='owned'</script>";

  private final ProcessingFixture fixture;
  private final Console console;

  /** Creates the fixture with a read-only console that needs no sign-in. */
  StuckShop(DatabaseProduct product) {
    this(product, Optional.empty());
  }

  StuckShop(DatabaseProduct product, Optional<Login> login) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    for (int i = 1; i <= 40; i++) {
      fixture.process(sequenced("order-" + i, 1, "{\"amount\": 12.50}"));
    }
    for (int i = 101; i <= 112; i++) {
      reject("order-" + i, "order order-" + i + " has no currency");
      fixture.process(sequenced("order-" + i, 2));
    }
    reject("order-200", "the amount is not a number: " + MARKUP);
    fixture.process(sequenced("late", 3));
    Operator ada = new Operator("ada", "looks wrong " + MARKUP);
    GroupOperations groups = new GroupOperations(fixture.database().jdbi());
    reject("order-300", "the customer is unknown");
    groups.execute(key("order-300"), new SkipHeadAction(ExpectedHead.ANY), ada);
    groups.execute(key("order-1"), StateAction.PAUSE, ada);
    addWorker(CONSUMER_GROUP);
    DeferredRows.add(fixture, sequenced("busy", 1), sequenced("busy", 2));
    console = newConsole(Optional.empty(), login);
  }

  /** Opens another console on the same database, which the caller closes. */
  Console newConsole(Login login) {
    return newConsole(Optional.empty(), Optional.of(login));
  }

  Console newConsole(Optional<URI> publicUrl, Optional<Login> login) {
    return new Console(
        new ConsoleSettings(CONSUMER_GROUP, false, "127.0.0.1", 0, publicUrl, false, login),
        fixture.database(),
        CommandHints.PLAIN,
        login.filter(Login::allowsChanges).map(_ -> _ -> TestRequests.localClient(fixture)));
  }

  /** Adds a healthy worker, whose heartbeat stays recent during the test. */
  void addWorker(String consumerGroup) {
    addWorker(consumerGroup, WaitReport.NONE);
  }

  void addWorker(String consumerGroup, WaitReport waits) {
    fixture
        .database()
        .jdbi()
        .useHandle(handle -> {
          WorkerRows rows = new WorkerRows();
          rows.insert(
              handle,
              "w1",
              new WorkerRow.Identity(
                  consumerGroup, "test", "orders-1", 4711, "1.0", "simple", List.of()),
              WorkerState.RECEIVING);
          rows.reportHealth(
              handle,
              consumerGroup,
              "w1",
              new WorkerHealth(
                  List.of(),
                  OptionalLong.empty(),
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty(),
                  Optional.of(new HandlerBuild(List.of("ledger"), "3fa9c1d2", "")),
                  Optional.of(waits),
                  Optional.empty()));
          handle.execute("update worker set heartbeat_at = current_timestamp + interval '1' hour");
        });
  }

  void reject(String group, String error) {
    fixture.handlerDoes((_, _) -> {
      throw new RejectedMessageException(error);
    });
    fixture.process(sequenced(group, 1, "{\"amount\": 12.50, \"note\": \"" + escaped() + "\"}"));
    fixture.handlerSucceeds();
  }

  private static String escaped() {
    return MARKUP.replace("\"", "\\\"");
  }

  /** Parks the group with an external call whose outcome is unknown. */
  void parkWithUnknownEffect(String group) {
    fixture.useEffectHandler(
        (_, _) -> {
          throw new UnknownOutcomeException("no answer from the bank", Duration.ZERO, null);
        },
        OnUnknownEffect.PARK);
    fixture.processWithRetries(sequenced(group, 1, "{\"amount\": 12.50}"));
    fixture.useTransactionalHandler();
  }

  ProcessingFixture fixture() {
    return fixture;
  }

  String url() {
    return console.url();
  }

  @Override
  public void close() {
    console.close();
    fixture.close();
  }
}
