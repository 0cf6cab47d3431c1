package dev.lanekeeper.worker.released;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.HandlerJar;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.worker.cli.CommandRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A handler that was built for the last release and its Java runs as it is. */
class ReleasedHandlerTest {
  private static final Path RELEASED_API = Path.of("api/released/lanekeeper-api-1.2.0.jar");
  private static final String BOOKING =
      """
      handle.execute(
          "insert into booking values (?, ?)",
          message.messageGroup(),
          message.json().decimal("/amount"));
      return java.util.Optional.empty();
      """;

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  @Test
  void handlerForJava17AppliesAMessage(@TempDir Path folder) {
    assertThat(RELEASED_API).as("javac ignores a missing jar").exists();
    Path jar =
        new HandlerJar(folder)
            .release(17)
            .library(RELEASED_API)
            .handler("bookings", List.of(), BOOKING)
            .build("bookings.jar");
    fixture
        .database()
        .jdbi()
        .useHandle(handle ->
            handle.execute("create table booking (customer varchar(9), amount decimal(9, 2))"));
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("c-7", 1, "{\"amount\":40.50}"));

    CommandRun redrive =
        CommandRun.of(
            fixture,
            (_, _) -> Optional.empty(),
            "groups",
            "redrive",
            "c-7",
            "--handlers-path=" + jar,
            "--handler=bookings");

    assertThat(fixture.query("select customer || ' ' || amount from booking"))
        .as(redrive.toString())
        .containsExactly("c-7 40.50");
  }
}
