package dev.lanekeeper.core.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabases;
import java.net.URI;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Counts the round trips of a message whose handler runs one statement, as the network sees them.
 */
@DisabledIfSystemProperty(
    named = "application.pool",
    matches = ".+",
    disabledReason = "chooses its pool")
@DisabledIfSystemProperty(
    named = "session.shared",
    matches = "true",
    disabledReason = "chooses its pool")
class RoundTripsIT {

  private static final int MESSAGES = 50;

  @ParameterizedTest
  @CsvSource({
    "POSTGRESQL, false, 3",
    "POSTGRESQL, true, 4",
    "MARIADB, false, 5",
    "MARIADB, true, 7"
  })
  void messageTakesFewRoundTrips(DatabaseProduct product, boolean borrows, int limit) {
    String url = TestDatabases.newUrl(product);
    int port = URI.create(url.substring("jdbc:".length())).getPort();
    try (FaultProxy proxy = new FaultProxy("127.0.0.1", port);
        ProcessingFixture fixture =
            new ProcessingFixture(
                product, url.replace(":" + port + "/", ":" + proxy.port() + "/"))) {
      if (borrows) {
        fixture.borrowFrom(ApplicationPool.Kind.HIKARI);
      }
      process(fixture, 0); // Prepares the statements.
      int before = proxy.roundTrips();

      process(fixture, MESSAGES);

      // The pool's own work, and a response between two pipelined requests, add a few.
      assertThat((proxy.roundTrips() - before) / (double) MESSAGES).isLessThan(limit + 0.9);
    }
  }

  private static void process(ProcessingFixture fixture, int first) {
    for (int i = first; i < first + MESSAGES; i++) {
      assertThat(fixture.process(Messages.unsequenced("A", "" + i)))
          .isInstanceOf(Outcome.Applied.class);
    }
  }
}
