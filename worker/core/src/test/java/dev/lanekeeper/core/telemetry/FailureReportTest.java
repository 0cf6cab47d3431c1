package dev.lanekeeper.core.telemetry;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.FailureRun;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What the log and the status advise when every message fails. */
class FailureReportTest {
  private static final String REDRIVE =
      "'worker.jar groups redrive --all-parked --reason-is rejected --group tests'";

  @Test
  void rejectedGroupsNeedARepairAndARedrive() {
    assertThat(advice(OnExhausted.PARK, FailureRun.MIN_GROUPS, 0))
        .contains("Repair what the error names", REDRIVE, "answered 401")
        .doesNotContain("roll", "by themselves", "bad token");
  }

  @Test
  void otherGroupsContinueAfterARollback() {
    assertThat(advice(OnExhausted.PARK, 0, FailureRun.MIN_GROUPS))
        .contains("roll it back", "by themselves", "effects resolve", "the handler is broken")
        .doesNotContain(REDRIVE);
  }

  @Test
  void fewRejectedGroupsAreNamedBesideTheRollback() {
    assertThat(advice(OnExhausted.PARK, 1, FailureRun.MIN_GROUPS))
        .containsSubsequence("roll it back", "Rejected groups do not", REDRIVE);
  }

  @Test
  void deadLettersNeedAReplay() {
    assertThat(advice(OnExhausted.SKIP, 0, FailureRun.MIN_GROUPS))
        .contains("roll it back", "dead-letters replay")
        .doesNotContain("by themselves");
    assertThat(advice(OnExhausted.SKIP, FailureRun.MIN_GROUPS, 0))
        .contains("Repair what the error names", "dead-letters replay")
        .doesNotContain("roll", REDRIVE);
  }

  /** Returns the advice in the status, after checking that the log has the same. */
  private static String advice(OnExhausted policy, int rejectedGroups, int failedGroups) {
    Logger logger = (Logger) LoggerFactory.getLogger("dev.lanekeeper.events");
    ListAppender<ILoggingEvent> written = new ListAppender<>();
    written.start();
    logger.addAppender(written);
    try (var fixture = new ProcessingFixture(DatabaseProduct.H2, policy, FirstSequence.ONE)) {
      fixture.handlerDoes((_, _) -> {
        throw new RejectedMessageException("https://shop.example/ answered 401: bad token");
      });
      IntStream.range(0, rejectedGroups).forEach(i -> fixture.process(sequenced("R" + i, 1)));
      fixture.handlerFails();
      IntStream.range(0, failedGroups).forEach(i -> fixture.process(sequenced("F" + i, 1)));
      FailureRun run = fixture.processing().failureRun();
      run.evaluate(0, false);
      run.evaluate(FailureRun.GRACE_PERIOD.toNanos(), false);
      var report = new FailureReport(run, "host", fixture.processing().rules());

      report.update();

      String advice = report.condition().orElseThrow().detail();
      assertThat(written.list)
          .extracting(ILoggingEvent::getFormattedMessage)
          .containsOnlyOnce("every message fails in this worker. " + advice);
      return advice;
    } finally {
      logger.detachAppender(written);
    }
  }
}
