package dev.lanekeeper.worker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.program.Program;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.ManyRows;
import dev.lanekeeper.testing.ProcessingFixture;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** How {@code dead-letters export} uses the database. */
class ExportTest {

  private static final int LETTERS = 1000;

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);

  private final String server =
      URI.create(fixture.url().substring("jdbc:".length())).getAuthority();
  @AutoClose private final FaultProxy link = FaultProxy.forwardingTo(server);

  @Test
  void lettersAreReadInPages() {
    new ManyRows(fixture.database()).deadLetters(LETTERS, "{}".getBytes(UTF_8), "no currency");

    assertThat(export(() -> {}).lines()).hasSize(LETTERS);
    assertThat(link.roundTrips()).isLessThan(LETTERS / 5);
  }

  /** The reader may run commands on an embedded database, which only one process can open. */
  @Test
  void ordinaryExportClosesTheDatabaseBeforeItWaitsForItsReader() {
    new ManyRows(fixture.database()).deadLetters(3, "{}".getBytes(UTF_8), "no currency");

    assertThat(
            export(() -> await().atMost(Duration.ofSeconds(10)).until(() -> !link.isInUse()))
                .lines())
        .hasSize(3);
  }

  private String export(Runnable beforeEachWrite) {
    StringWriter out = new StringWriter();
    PrintWriter reader =
        new PrintWriter(out) {
          @Override
          public void write(String text, int start, int length) {
            beforeEachWrite.run();
            super.write(text, start, length);
          }
        };
    StringWriter err = new StringWriter();
    int exitCode =
        new Program(Map.of(), reader, new PrintWriter(err))
            .run(
                WorkerCommand.commandLine((_, _) -> Optional.empty()),
                "dead-letters",
                "export",
                "--group=" + ProcessingFixture.CONSUMER_GROUP,
                "--db=" + fixture.url().replace(server, link.endpoints()));
    assertThat(exitCode).as(err.toString()).isZero();
    return out.toString();
  }
}
