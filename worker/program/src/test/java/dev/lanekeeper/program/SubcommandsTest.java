package dev.lanekeeper.program;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import picocli.CommandLine.Command;

class SubcommandsTest {
  private final Subcommands commands =
      new Subcommands().add("send", Send::new).add("receive", Receive::new);

  @Test
  void onlyTheRequestedCommandIsLoaded() {
    assertThat(commands.of(new Mail(), "send", "receive").getSubcommands())
        .containsOnlyKeys("send");
  }

  @Test
  void allCommandsAreLoadedForHelpAndErrors() {
    assertThat(commands.of(new Mail()).getSubcommands()).containsOnlyKeys("send", "receive");
    assertThat(commands.of(new Mail(), "--help").getSubcommands()).hasSize(2);
    assertThat(commands.of(new Mail(), "sned").getSubcommands()).hasSize(2);
  }

  @Command(name = "mail")
  private static final class Mail {}

  @Command(name = "send")
  private static final class Send {}

  @Command(name = "receive")
  private static final class Receive {}
}
