package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.sentTo;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The group "late" is parked for an overtaken message, and "failed" for its handler's error. */
class ReorderedGroupsTest {
  private final List<String> handled = new CopyOnWriteArrayList<>();
  private final MessageHandler handler =
      (message, _) -> {
        handled.add(message.messageGroup());
        return Optional.empty();
      };

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  @BeforeEach
  void parkBothGroups() {
    fixture.process(sentTo("b/0", 2, unsequenced("late", "shipped")));
    fixture.process(sentTo("a/0", 1, unsequenced("late", "paid")));
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("failed", 1));
  }

  @Test
  void redriveOfAllLeavesItOutAndNamesIt() {
    CommandRun redrive = run("groups", "redrive", "--all-parked");

    assertThat(handled).containsExactly("failed");
    assertThat(redrive.out()).containsPattern("late .*left out, because a reordered");
    assertThat(redrive.exitCode()).isEqualTo(ExitCode.DATA.code());
  }

  @Test
  void selectionByErrorLeavesItOutAndNamesIt() {
    CommandRun redrive = run("groups", "redrive", "--all-parked", "--error-like=was sent to");
    CommandRun skip = run("groups", "skip-head", "--error-like=was sent to", "--reason=test");

    assertThat(handled).isEmpty();
    assertThat(List.of(redrive.out(), skip.out()))
        .allSatisfy(out -> assertThat(out).containsPattern("late .*left out"));
  }

  @Test
  void libraryLeavesItOutAndNamesIt() throws InterruptedException {
    try (ApplicationPool pool =
            ApplicationPool.open(ApplicationPool.Kind.HIKARI, fixture.url(), 4);
        Lanekeeper keeper =
            Lanekeeper.builder(pool.dataSource())
                .localDelivery(true)
                .consumer("test", CONSUMER_GROUP, consumer -> consumer.handler(handler))
                .build()) {
      assertThat(keeper.consumer(CONSUMER_GROUP).operations("ada", "test").redriveAll().problem())
          .get()
          .asString()
          .startsWith("[late] left out, because a reordered");
    }
    assertThat(handled).containsExactly("failed");
  }

  @Test
  void redriveByNameReleasesIt() {
    assertThat(run("groups", "redrive", "late").exitCode()).isZero();
    assertThat(handled).containsExactly("late");
  }

  @Test
  void redriveByItsReasonReleasesIt() {
    assertThat(run("groups", "redrive", "--all-parked", "--reason-is=reordered").exitCode())
        .isZero();
    assertThat(handled).containsExactly("late");
  }

  private CommandRun run(String... arguments) {
    return CommandRun.of(fixture, handler, arguments);
  }
}
