package dev.lanekeeper.producer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The settings of {@code replay}, as {@code config} shows and checks them. */
class ConfigCommandTest {

  @Test
  void showReportsTheOriginOfEachSetting() {
    ToolRun run =
        ToolRun.runWith(
            Map.of("LANEKEEPER_IN_FLIGHT", "64", "LANEKEEPER_SECRET_KEY", "open-sesame"),
            "config",
            "show",
            "--origin",
            "--topic=orders");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out())
        .containsPattern("in-flight +64 +LANEKEEPER_IN_FLIGHT in the environment")
        .containsPattern("topic +orders +flag")
        .containsPattern("request-timeout +3s +default")
        .containsPattern("secret-key +\\*\\*\\* ")
        .doesNotContain("open-sesame");
  }

  @Test
  void checkReportsAllErrorsAtOnce() {
    ToolRun run =
        ToolRun.runWith(
            Map.of("LANEKEEPER_IN_FLIGTH", "64", "LANEKEEPER_SECRET_KEY", "alone"),
            "config",
            "check",
            "--in-flight=0");
    assertThat(run.exitCode()).isEqualTo(78);
    assertThat(run.err())
        .contains("unknown variable 'LANEKEEPER_IN_FLIGTH'; did you mean 'LANEKEEPER_IN_FLIGHT'?")
        .contains("--in-flight")
        .contains("only one of LANEKEEPER_ACCESS_KEY");
    assertThat(run.err().lines().filter(line -> line.startsWith("error: "))).hasSize(3);
  }

  @Test
  void invalidRocketMqNamesAreRefusedBeforeConnecting() {
    for (String name : List.of("t".repeat(200), "a b%", "")) {
      assertRefused("--topic has to be 1 to 127", "config", "check", "--topic=" + name);
      assertRefused("--topic has to be 1 to 127", "replay", "--topic=" + name, "no.csv");
      assertRefused("--topic has to be 1 to 127", "split", "--topic=" + name);
      assertRefused("--ledger-topic has to be 1 to", "split", "--ledger-topic=" + name);
      assertRefused("--group has to be 1 to 120", "split", "--group=" + name);
      assertRefused("--ledger-topic has to be 1 to", "batch", "--ledger-topic=" + name, "no.csv");
      assertRefused("--topic has to be 1 to 127", "relay", "--topic=" + name);
    }
  }

  private static void assertRefused(String problem, String... arguments) {
    ToolRun run = ToolRun.run((Object[]) arguments);
    assertThat(run.exitCode()).as(run.err()).isEqualTo(64);
    assertThat(run.err()).contains("error: " + problem);
  }
}
