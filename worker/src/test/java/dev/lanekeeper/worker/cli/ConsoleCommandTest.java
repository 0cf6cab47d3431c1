package dev.lanekeeper.worker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.program.Program;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.worker.console.FormClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ConsoleCommandTest {
  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  @Test
  void occupiedPortIsNamed() throws IOException {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CommandRun run =
          CommandRun.onDatabase(fixture, "console", "--http-port=" + other.getLocalPort());

      assertThat(run.exitCode()).isEqualTo(69);
      assertThat(run.err()).contains("cannot listen", ":" + other.getLocalPort(), "--http-port");
    }
  }

  @Test
  void publicUrlWithAnUnderscoreGetsTheAdviceOfAnAlias() {
    CommandRun run = CommandRun.onDatabase(fixture, "console", "--public-url=https://my_console/");

    assertThat(run.exitCode()).isEqualTo(78);
    assertThat(run.err())
        .contains("--public-url: the host name 'my_console' has an underscore", "alias");
  }

  @Test
  void onlyThePrintedLinkOpensThePages() {
    List<String> pages = new ArrayList<>();
    PrintWriter reader =
        new PrintWriter(new StringWriter()) {
          @Override
          public void println(String line) {
            if (line.startsWith("sign in: ")) {
              URI link = URI.create(line.substring("sign in: ".length()));
              FormClient client = new FormClient(link.resolve("/").toString());
              assertThatNoException()
                  .isThrownBy(() -> {
                    pages.add(client.get("groups"));
                    client.signIn(link.getFragment());
                    pages.add(client.get("groups"));
                  });
              throw new IllegalStateException("ends the console");
            }
          }
        };

    runConsole(reader, new StringWriter());

    assertThat(pages)
        .satisfiesExactly(
            page -> assertThat(page).contains("<title>You are not signed in"),
            page -> assertThat(page).contains("<title>Groups"));
  }

  @Test
  void otherFailureIsNotBlamedOnThePort() {
    StringWriter err = new StringWriter();
    PrintWriter broken =
        new PrintWriter(new StringWriter()) {
          @Override
          public void println(String line) {
            throw new IllegalStateException("the output is broken");
          }
        };

    runConsole(broken, err);

    assertThat(err.toString()).contains("the output is broken").doesNotContain("cannot listen");
  }

  private void runConsole(PrintWriter out, StringWriter err) {
    new Program(Map.of(), out, new PrintWriter(err))
        .run(
            WorkerCommand.commandLine((_, _) -> Optional.empty()),
            "console",
            "--http-port=0",
            "--group=" + ProcessingFixture.CONSUMER_GROUP,
            "--db=" + fixture.url());
  }
}
