package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.Operations;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** The group "half" has two partly applied messages, and "whole" has failed with the same error. */
@ParameterizedClass
@EachDatabase
class PartlyAppliedGroupsTest {
  private final List<String> handled = new CopyOnWriteArrayList<>();
  private final MessageHandler handler =
      (message, _) -> {
        handled.add(message.messageGroup());
        return Optional.empty();
      };

  @AutoClose private final ProcessingFixture fixture;

  PartlyAppliedGroupsTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("whole", 1));
    fixture.handlerDoes((_, handle) -> {
      handle.getConnection().unwrap(Connection.class).commit();
      throw new IllegalStateException("the handler is broken");
    });
    fixture.processTogether(List.of(sequenced("half", 1), sequenced("half", 2)));
  }

  @Test
  void redriveOfAllLeavesItOutAndNamesIt() {
    CommandRun preview = run("groups", "redrive", "--all-parked", "--dry-run");
    CommandRun redrive = run("groups", "redrive", "--all-parked");

    assertThat(List.of(preview.out(), redrive.out()))
        .allSatisfy(out -> assertThat(out).containsPattern("half .*left out"));
    assertThat(preview.exitCode()).isZero();
    assertThat(redrive.exitCode()).isEqualTo(ExitCode.DATA.code());
    assertThat(handled).containsExactly("whole");
  }

  @Test
  void itIsLeftOutWhateverTheReasonOfTheGroup() {
    fixture
        .database()
        .jdbi()
        .useHandle(handle -> handle.execute("update message_group set reason = 'attempts'"));

    run("groups", "redrive", "--all-parked", "--reason-is=attempts");

    assertThat(handled).containsExactly("whole");
  }

  @Test
  void selectionByErrorLeavesItOutAndNamesIt() {
    for (String command : List.of("skip-head", "pause")) {
      assertThat(run("groups", command, "--error-like=partly", "--reason=test").out())
          .containsPattern("half .*left out");
    }
    assertThat(run("groups", "redrive", "--all-parked", "--error-like=partly").out())
        .containsPattern("half .*left out");

    assertThat(handled).isEmpty();
    assertThat(stateOfHalf()).isEqualTo("parked 2");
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
      Operations operations = keeper.consumer(CONSUMER_GROUP).operations("ada", "test");

      assertThat(operations.redriveAll().problem()).get().asString().startsWith("[half] left out");
      operations.skipHead("half", "1");
      assertThat(operations.replayDeadLetters().problem())
          .get()
          .asString()
          .contains("[half/1] left out");
    }
    assertThat(handled).containsExactly("whole");
  }

  @Test
  void eachRedriveByNameAppliesOneOfItsMessages() {
    run("groups", "redrive", "half");
    assertThat(handled).containsExactly("half");

    assertThat(run("groups", "redrive", "half").exitCode()).isZero();
    assertThat(stateOfHalf()).isEqualTo("open 0");
  }

  @Test
  void skippedHeadDoesNotReleaseTheNextPartlyAppliedMessage() {
    int runs = fixture.runs();

    run("groups", "skip-head", "half", "--reason=completed by hand");
    fixture.drain("half");

    assertThat(fixture.runs()).isEqualTo(runs);
    assertThat(stateOfHalf()).isEqualTo("parked 1");
  }

  private String stateOfHalf() {
    return fixture
        .query("select state || ' ' || held_count from message_group where name = 'half'")
        .getFirst();
  }

  private CommandRun run(String... arguments) {
    return CommandRun.of(fixture, handler, arguments);
  }
}
