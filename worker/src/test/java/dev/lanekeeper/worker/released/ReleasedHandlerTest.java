package dev.lanekeeper.worker.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A handler that was built against a released interface runs as it is. */
class ReleasedHandlerTest {
  @TempDir Path folder = Path.of("");

  @Test
  void releasedHandlerAppliesAMessage() throws Exception {
    Path jar = folder.resolve("points-handler.jar");
    try (InputStream released = ReleasedDatabase.SCHEMA_8.resource("points-handler.jar")) {
      Files.copy(released, jar);
    }
    try (ProcessingFixture fixture =
        new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE)) {
      fixture
          .database()
          .jdbi()
          .useHandle(
              handle -> handle.execute(Files.readString(Path.of("samples/points/points.sql"))));
      fixture.handlerFails();
      String purchase = "{\"customer\":\"c-7\",\"amount\":\"40.50\"}";
      fixture.processWithRetries(
          Messages.with(
              Messages.sequenced("c-7", 1, purchase), "CE_type", "shop.purchase.completed.v1"));

      WorkerRun.of(
          0,
          (message, handle) -> Optional.empty(),
          "groups",
          "redrive",
          "c-7",
          "--reason",
          "the handler is corrected",
          "--handlers-path",
          jar.toString(),
          "--handler",
          "points",
          "--db",
          fixture.url(),
          "--group",
          ProcessingFixture.CONSUMER_GROUP,
          "--topic",
          "test");

      assertThat(fixture.query("select customer || ' ' || points from points_account"))
          .containsExactly("c-7 40");
    }
  }
}
