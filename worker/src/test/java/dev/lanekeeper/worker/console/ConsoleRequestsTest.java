package dev.lanekeeper.worker.console;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.engine.internal.operate.request.RequestClient;
import dev.lanekeeper.testing.InProcessCommands;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RequestWorker;
import dev.lanekeeper.worker.config.Login;
import dev.lanekeeper.worker.config.Login.Grant;
import dev.lanekeeper.worker.operate.CommandHints;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * A console without the workers' handler submits requests, and selects groups as the commands do.
 */
class ConsoleRequestsTest {
  private static final String TOKEN = "correct-horse-battery-staple";

  @AutoClose private final StuckShop shop = new StuckShop(DatabaseProduct.POSTGRESQL);
  private final ProcessingFixture fixture = shop.fixture();

  @Test
  void workerExecutesARedriveAfterTheConsoleHasStopped() throws Exception {
    String page;
    try (Console console = consoleWithoutHandler()) {
      FormClient client = new FormClient(console.url());
      client.signIn(TOKEN);
      page =
          client
              .send("select-redrive", Map.of("of", "all"))
              .headers()
              .firstValue("Location")
              .orElseThrow();
      client.send("start-redrive", Map.of("id", page.replaceFirst(".*id=", "")));
    }

    RequestWorker worker = new RequestWorker(fixture, 2).polling();
    FormClient otherConsole = new FormClient(shop.url());
    await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> otherConsole.get(page).contains("13 of 13 groups move again"));
    worker.close();
    assertThat(fixture.effects("order-112")).containsExactly("1", "2");
  }

  @Test
  void formShowsWhyNoProcessCanExecuteARequest() throws Exception {
    fixture.execute("update worker set state = 'stopped'");
    try (Console console = consoleWithoutHandler()) {
      FormClient client = new FormClient(console.url());
      client.signIn(TOKEN);
      client.send("redrive-group", Map.of("topic", "test", "name", "order-101"));

      assertThat(client.get("groups")).contains("start a worker");
      assertThat(fixture.effects("order-101")).isEmpty();
    }
  }

  @Test
  void errorTextSelectsTheSameGroupsAsInCommands() throws Exception {
    Map<String, String> errors =
        Map.of("g1", "timeout", "g2", "timeout after 5 s", "g3", "timeout after 7 s in billing");
    fixture.handlerDoes((message, _) -> {
      throw new RejectedMessageException(errors.getOrDefault(message.messageGroup(), ""));
    });
    errors.keySet().forEach(group -> fixture.process(sequenced(group, 1)));

    assertSelects("timeout", "g1");
    assertSelects("timeout after * s", "g2");
    assertSelects("out after", "g2", "g3");
    assertSelects("timeout * billing");
  }

  private void assertSelects(String error, String... groups) throws Exception {
    String page = new FormClient(shop.url()).get("groups?error=" + Links.encoded(error));
    String output =
        InProcessCommands.worker(
                List.of(
                    "groups",
                    "redrive",
                    "--all-parked",
                    "--dry-run",
                    "--error-like",
                    error,
                    "--db",
                    fixture.url(),
                    "--group",
                    CONSUMER_GROUP,
                    "--topic",
                    "test"))
            .stdout();
    for (String text : List.of(page, output)) {
      assertThat(
              Pattern.compile("\\bg[123]\\b")
                  .matcher(text)
                  .results()
                  .map(match -> match.group())
                  .distinct())
          .as(error)
          .containsExactlyInAnyOrder(groups);
    }
  }

  private Console consoleWithoutHandler() {
    RequestClient client =
        new RequestClient(
            fixture.database(),
            CONSUMER_GROUP,
            false,
            () -> {
              throw new ProgramException(ErrorCategory.CONFIGURATION, "start a worker");
            });
    return new Console(
        new ConsoleSettings(
            CONSUMER_GROUP,
            false,
            "127.0.0.1",
            0,
            Optional.empty(),
            false,
            Optional.of(Login.withToken(TOKEN, Grant.READING_AND_CHANGES))),
        fixture.database(),
        CommandHints.PLAIN,
        Optional.of(_ -> client));
  }

  @Test
  void multipartFormIsRefusedBeforeItsBodyIsSent() throws Exception {
    try (Console console = consoleWithoutHandler()) {
      URI url = URI.create(console.url());
      try (Socket socket = new Socket(url.getHost(), url.getPort())) {
        socket.setSoTimeout(20_000);
        String start =
            String.join(
                "\r\n",
                "POST /sign-in HTTP/1.1",
                "Host: " + url.getAuthority(),
                "Origin: http://" + url.getAuthority(),
                "Content-Type: multipart/form-data; boundary=part",
                "Content-Length: 200000000",
                "",
                "--part");
        socket.getOutputStream().write(start.getBytes(UTF_8));

        assertThat(new String(socket.getInputStream().readNBytes(12), UTF_8))
            .isEqualTo("HTTP/1.1 415");
      }
    }
  }
}
