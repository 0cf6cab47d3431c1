package dev.lanekeeper.producer.cli;

import static dev.lanekeeper.producer.cli.ReconnectingOutboxTest.assertMissingOutboxIsNamed;

import dev.lanekeeper.testing.MariaDbProcess;
import dev.lanekeeper.testing.PostgresProcess;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;

/** Each database server reports a missing table in its own way. */
class ReconnectingOutboxIT {
  @Test
  void postgresWithoutAnOutboxIsNamed() {
    assertMissingOutboxIsNamed(PostgresProcess.launch().create("shop", "template0"));
  }

  @Test
  void mariaDbWithoutAnOutboxIsNamed() {
    MariaDbProcess server = MariaDbProcess.launch();
    Jdbi.create(server.url("")).useHandle(handle -> handle.execute("create database shop"));

    assertMissingOutboxIsNamed(server.url("shop"));
  }
}
