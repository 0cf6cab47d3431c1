package dev.lanekeeper.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.engine.internal.fault.Step;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/**
 * A cell of the crash matrix. Kills a worker or a redrive command with SIGKILL at one processing
 * step, and restarts it. All cells use the same ledger, except where the step needs early, failing
 * or slow messages.
 */
public record CrashCell(Step step, Mode mode, DatabaseProduct product) {

  /** How the worker receives and commits messages. */
  public enum Mode {
    SIMPLE("--mode", "simple", "--receive-batch", "1"),
    PUSH("--mode", "push"),
    PULL("--mode", "pull"),
    /** Several messages per transaction, without a cautious start. */
    SHARED(
        "--mode",
        "simple",
        "--receive-batch",
        "3",
        "--messages-per-transaction",
        "3",
        "--cautious-start",
        "0s");

    private final List<String> options;

    Mode(String... options) {
      this.options = List.of(options);
    }

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final int SIGKILL = 128 + 9;
  private static final int ORDERS = 3;
  private static final int OPERATIONS = 5;
  private static final int MAX_RESTARTS = 4;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /**
   * The result of a cell.
   *
   * @param before operations applied before the crash
   * @param after operations applied after the restart
   * @param repeated settled messages that were redelivered
   */
  public record Result(int before, int after, int repeated) {}

  /** Returns why this combination cannot occur, or empty if it can. */
  Optional<String> skipReason() {
    return switch (step) {
      case LEASE_EXTENDED ->
          switch (mode) {
            case PUSH -> Optional.of("the proxy's work");
            case PULL -> Optional.of("no leases");
            case SIMPLE, SHARED -> Optional.empty();
          };
      // A message runs in its own transaction if its attempt is recorded or its group is locked
      // first.
      case GROUP_LOCKED, ATTEMPT_RECORDED ->
          mode == Mode.SHARED ? Optional.of("goes alone") : Optional.empty();
      default -> Optional.empty();
    };
  }

  /** Returns the value of {@code --mode}. */
  String receiveMode() {
    return mode.options.get(1);
  }

  private boolean isPush() {
    return mode == Mode.PUSH;
  }

  /** Kills the process, restarts it, and checks the database. */
  public Result run(Path folder, TestBroker broker) throws InterruptedException {
    String name = toString();
    broker.createTopic(name, mode == Mode.SHARED ? 1 : 2);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(product, folder);
    TestLedger ledger = ledger();
    send(programs, ledger);

    crash(programs, database);
    int before = database.applied();
    int repeated = restart(programs, database, broker);

    OnceAndInOrder.check(database, ledger);
    return new Result(before, ledger.size() - before, repeated);
  }

  private TestLedger ledger() {
    TestLedger noted = new TestLedger();
    List<TestLedger.Entry> entries =
        new ArrayList<>(TestLedger.interleaved(ORDERS, OPERATIONS, 11).entries());
    if (mode == Mode.SHARED) { // Each batch gets one message per order.
      entries.sort(Comparator.comparing(TestLedger.Entry::sequence));
    }
    for (TestLedger.Entry entry : entries) {
      noted.add(
          entry.operation(),
          entry.order(),
          entry.transaction(),
          entry.sequence(),
          entry.cents(),
          note(entry));
    }
    return noted;
  }

  private String note(TestLedger.Entry entry) {
    return switch (step) {
      case LEASE_EXTENDED ->
          entry.order().equals("O-0") && entry.sequence() == 1 ? "pause-once:6000" : "";
      case PARKED, REDRIVEN -> entry.order().equals("O-1") && entry.sequence() == 2 ? "fail:3" : "";
      case DEFERRING, DEFERRED, DEFERRED_LOADED -> entry.order().equals("O-1") ? "fail:2" : "";
      case RECEIVED,
          DECODED,
          GROUP_LOCKED,
          ATTEMPT_RECORDED,
          EFFECT_CLAIMED,
          EFFECT_CALLED,
          INBOX_WRITTEN,
          HANDLER_RAN,
          COMMITTED,
          ACKNOWLEDGED,
          HELD,
          DRAINED ->
          "";
    };
  }

  /** Sends the ledger, even sequences first if the step needs early messages. */
  private void send(Programs programs, TestLedger ledger) throws InterruptedException {
    if (step == Step.HELD || step == Step.DRAINED) {
      programs.replay(ledger.only(entry -> entry.sequence() % 2 == 0));
      programs.replay(ledger.only(entry -> entry.sequence() % 2 == 1));
    } else {
      programs.replay(ledger);
    }
  }

  private String fault() {
    int occurrence =
        switch (step) {
          case LEASE_EXTENDED, PARKED, DEFERRING, DEFERRED, DEFERRED_LOADED -> 1;
          // The other modes can receive the whole ledger in one call.
          case RECEIVED -> receiveMode().equals("simple") ? 2 : 1;
          case HELD, DRAINED, REDRIVEN -> 2;
          // Only the first receive of each queue is suspected.
          case GROUP_LOCKED, ATTEMPT_RECORDED -> mode == Mode.SIMPLE ? 1 : 3;
          // In the middle of a shared transaction.
          case INBOX_WRITTEN, HANDLER_RAN -> mode == Mode.SHARED ? 2 : 3;
          case DECODED, EFFECT_CLAIMED, EFFECT_CALLED, COMMITTED, ACKNOWLEDGED -> 3;
        };
    return step.label() + ":" + occurrence;
  }

  private void crash(Programs programs, LedgerDatabase database) throws InterruptedException {
    if (step == Step.GROUP_LOCKED || step == Step.ATTEMPT_RECORDED) { // Only after a crash.
      programs.dyingWorker(database, "decoded:1", arguments("60s")).await(TIMEOUT);
    }
    JavaProcess.Result result;
    if (step == Step.REDRIVEN) {
      programs.drain(worker(programs, database, "8s"));
      result = programs.dyingRedrive(database, fault(), "O-1").await(TIMEOUT);
    } else {
      if (step == Step.DEFERRED_LOADED) { // Otherwise the lane may have all messages in memory.
        programs.dyingWorker(database, "deferred:1", arguments("60s")).await(TIMEOUT);
      }
      result = programs.dyingWorker(database, fault(), arguments("60s")).await(TIMEOUT);
    }
    assertThat(result.exitCode()).as("%s: %s", this, result.stderr()).isEqualTo(SIGKILL);
  }

  private int restart(Programs programs, LedgerDatabase database, TestBroker broker)
      throws InterruptedException {
    int repeated = 0;
    // The proxy can reserve a killed client's messages for longer than a worker stays idle.
    for (int run = 0; step != Step.REDRIVEN && run < MAX_RESTARTS; run++) {
      JavaProcess.Result end = programs.drain(worker(programs, database, isPush() ? "40s" : "14s"));
      repeated += JsonMapper.shared().readTree(end.stdout()).get(0).path("duplicate").asInt();
      if (!(broker instanceof LocalTestBroker local && local.lag(toString(), toString()) > 0)) {
        break;
      }
    }
    if (step == Step.REDRIVEN || step == Step.PARKED) {
      programs.groups(database, "redrive", "O-1", "--reason", "mended");
    }
    return repeated;
  }

  /**
   * Starts a worker that exits when idle. {@code untilIdle} must exceed the time for which the
   * messages of the killed worker stay invisible. In pull mode, waiting for its queue locks is not
   * idle time.
   */
  private JavaProcess worker(Programs programs, LedgerDatabase database, String untilIdle) {
    return programs.faultyWorker(database, arguments(untilIdle));
  }

  private String[] arguments(String untilIdle) {
    List<String> arguments = new ArrayList<>(mode.options);
    arguments.addAll(List.of("--concurrency", "3", "--invisible-time", "10s"));
    arguments.addAll(List.of("--until-idle", untilIdle));

    arguments.addAll(
        switch (step) {
          // A deferred message has no lease.
          case LEASE_EXTENDED -> List.of("--max-attempts", "3", "--defer-after", "off");
          case DEFERRING, DEFERRED, DEFERRED_LOADED -> List.of("--max-attempts", "5");
          default -> List.of("--max-attempts", "3");
        });
    return arguments.toArray(String[]::new);
  }

  @Override
  public String toString() {
    return "crash-%s-%s-%s"
        .formatted(step.label(), mode.label(), product.name().toLowerCase(Locale.ROOT));
  }
}
