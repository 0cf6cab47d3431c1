package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Operators see which errors a bulk action takes. */
class SelectedCausesTest {
  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  @Test
  void chineseErrorsAndJsonAnswersKeepTheirCauses() {
    String answer = "http://shop.example/events answered 422: ";
    park(
        "订单2001库存不足",
        "订单2002库存不足",
        "订单2003地址无效",
        answer + "{\"code\":\"NO_STOCK\"}",
        answer + "{\"code\":\"FRAUD\"}",
        answer + "{\"error\":\"order 17 has no address\"}",
        answer + "{\"error\":\"order 18 has no address\"}");

    assertThat(
            JsonMapper.shared()
                .readTree(run("groups", "list", "--by-error", "--output=json").out()))
        .map(cause -> cause.path("groups") + " " + cause.path("error").asString())
        .containsExactlyInAnyOrder(
            "2 订单*库存不足",
            "1 订单*地址无效",
            "1 " + answer + "{\"code\":\"NO_STOCK\"}",
            "1 " + answer + "{\"code\":\"FRAUD\"}",
            "2 " + answer + "{\"error\":\"order * has no address\"}");
  }

  @Test
  void errorWithThousandsOfNumbersIsRedriven() {
    park("1,".repeat(2000));

    assertThat(run("groups", "redrive", "--all-parked").exitCode()).isZero();
    assertThat(fixture.query("select state from message_group")).containsExactly("open");
  }

  @Test
  void secondSkipShowsThatItTakesOtherErrors() {
    park("no currency", "no currency rate for EUR", "no currency rate for EUR", "has no currency");
    String[] skip = {"groups", "skip-head", "--error-like=no currency", "--reason=test"};

    assertThat(causes(run(skip))).containsExactly("1 rejected no currency");
    assertThat(causes(run(skip)))
        .containsExactly("2 rejected no currency rate for EUR", "1 rejected has no currency");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "skip-head --dry-run",
        "pause --dry-run",
        "pause",
        "redrive --all-parked --dry-run",
        "redrive --all-parked"
      })
  void causesAreShownBesideTheUnchangedResult(String command) {
    park("order 1 has no rate", "order 2 has no rate", "no rate today", "no stock");
    String line = "groups " + command + " --error-like=rate --reason=test --output=json";

    CommandRun run = run(line.split(" ", -1));

    assertThat(causes(run))
        .containsExactly("2 rejected order * has no rate", "1 rejected no rate today");
    assertThat(JsonMapper.shared().readTree(run.out())).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"skip-head", "pause", "redrive"})
  void helpStatesTheRule(String command) {
    assertThat(run("groups", command, "--help").out())
        .containsIgnoringWhitespaces("exactly this error", "all whose error contains the text");
  }

  private static List<String> causes(CommandRun run) {
    return run.err()
        .lines()
        .dropWhile(line -> !line.matches("groups +reason +error"))
        .skip(1)
        .map(line -> line.strip().replaceAll(" +", " "))
        .toList();
  }

  private void park(String... errors) {
    for (int i = 0; i < errors.length; i++) {
      String error = errors[i];
      fixture.handlerDoes((_, _) -> {
        throw new RejectedMessageException(error);
      });
      fixture.process(unsequenced("group-" + i, "1"));
    }
  }

  private CommandRun run(String... arguments) {
    return CommandRun.of(fixture, (_, _) -> Optional.empty(), arguments);
  }
}
