package dev.lanekeeper.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.RecordingSender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedClass;
import org.slf4j.LoggerFactory;

/** Two relays, of which one or both cannot send. Their claims last 30 s. */
@ParameterizedClass
@EachDatabase
@Isolated("reads the log")
class RelayHandoverTest {
  private static final Duration LESS_THAN_THE_CLAIM = Duration.ofSeconds(25);

  private final Logger logger = (Logger) LoggerFactory.getLogger("dev.lanekeeper");
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  @AutoClose private final RelayFixture fixture;

  RelayHandoverTest(DatabaseProduct product) {
    fixture = new RelayFixture(product);
    fixture.write("A", 3);
  }

  @AfterEach
  void restoreTheLogger() {
    logger.detachAppender(log);
    logger.setLevel(null);
  }

  @Test
  void relayThatCannotSendLeavesTheTopicToItsPeer() {
    startFailing("cut off");
    awaitEpoch(1);

    var _ = fixture.start(fixture.relayThrough("peer", fixture.sender()));

    await().atMost(LESS_THAN_THE_CLAIM).until(() -> fixture.unsent().isEmpty());
    assertThat(fixture.sender().names()).containsExactly("A 1", "A 2", "A 3");
  }

  @Test
  void relayWhoseSendsTimeOutNamesReplicasAndLeavesTheTopicToItsPeer() {
    log.start();
    logger.addAppender(log);
    RecordingSender silent = new RecordingSender().fails(1000, new TimeoutException());
    var _ = fixture.start(fixture.relayThrough("cut off", silent));
    awaitEpoch(1);

    var _ = fixture.start(fixture.relayThrough("peer", fixture.sender()));

    await().atMost(LESS_THAN_THE_CLAIM).until(() -> fixture.unsent().isEmpty());
    await().until(() -> List.copyOf(log.list).toString().contains("their replicas"));
  }

  @Test
  void relayThatRunsUntilIdleEndsAfterAFailedSendBesideAStandby() {
    CompletableFuture<Boolean> hasStandby = new CompletableFuture<>();
    fixture.sender().fails(15).beforeEach(hasStandby::join);
    var job = fixture.start(fixture.relayUntilIdle(RelayFixture.QUIET));
    awaitEpoch(1);

    var _ = fixture.start(fixture.relayThrough("standby", new RecordingSender()));
    hasStandby.complete(true);

    assertThat(job).succeedsWithin(LESS_THAN_THE_CLAIM);
    assertThat(fixture.unsent()).isEmpty();
  }

  @Test
  void relaysTakeTurnsQuietlyWhileTheBrokerIsDownForAll() {
    log.start();
    logger.setLevel(Level.INFO);
    logger.addAppender(log);
    startFailing("first");
    startFailing("second");

    awaitEpoch(4);

    log.stop();
    assertThat(log.list).filteredOn(line -> line.getLevel().equals(Level.WARN)).hasSize(2);
    assertThat(log.list).filteredOn(line -> line.getMessage().startsWith("relaying")).hasSize(2);
  }

  @Test
  void relayThatLosesItsClaimDuringAFailedSendWarnsOfDuplicates() {
    log.start();
    logger.addAppender(log);
    RecordingSender frozen = new RecordingSender().fails(1000, new TimeoutException());
    frozen.beforeEach(() ->
        fixture
            .outbox()
            .jdbi()
            .useHandle(handle -> handle.execute("update outbox_relay set holder = 'peer'")));

    var _ = fixture.start(fixture.relayThrough("frozen", frozen));

    await().until(() -> List.copyOf(log.list).toString().contains("has taken over"));
  }

  @Test
  void slowPageEndsBeforeItsClaim() throws InterruptedException {
    List<String> marked = new ArrayList<>();
    fixture
        .sender()
        .beforeEach(() -> {
          marked.addAll(fixture.outbox().query("select count(sent_at) from outbox"));
          fixture.skip(Duration.ofSeconds(20));
        });

    fixture.relay("slow", 10).run();

    assertThat(marked).containsExactly("0", "1", "2");
  }

  private void startFailing(String holder) {
    var _ = fixture.start(fixture.relayThrough(holder, new RecordingSender().fails(1000)));
  }

  private void awaitEpoch(int epoch) {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() ->
            !fixture
                .outbox()
                .query("select topic from outbox_relay where epoch >= " + epoch)
                .isEmpty());
  }
}
