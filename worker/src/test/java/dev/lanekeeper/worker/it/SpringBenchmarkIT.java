package dev.lanekeeper.worker.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.RestartablePostgres;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestDatabases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the starter with rocketmq-spring's ordered listener. Both call the same bean with 16
 * threads, on PostgreSQL with {@code fsync}. Needs an idle machine.
 */
@Tag("long")
@ExtendWith(BrokerExtension.class)
class SpringBenchmarkIT {
  private static final int BACKLOG = 30_000;
  private static final int STREAM = 2_000;
  private static final Path REPORT = Path.of("target/spring-benchmark.md");

  private static final String TABLE =
      """
      | | Lanekeeper | ordered listener | ratio |
      |---|---|---|---|
      | messages per second, quick handlers | %.0f | %.0f | %.2f |
      | p99 of healthy groups next to slow ones | %.0f ms | %.0f ms | %.3f |
      """;

  @TempDir Path folder = Path.of("");

  private record Figures(double rate, double p99Millis) {}

  @Test
  void bothListenersApplyEveryMessage(TestBroker broker) throws Exception {
    try (RestartablePostgres postgres = RestartablePostgres.start()) {
      Figures lanekeeper = measure("lanekeeper", broker, postgres.newUrl());
      Figures orderly = measure("orderly", broker, postgres.newUrl());
      Files.writeString(
          REPORT,
          String.format(
              Locale.ROOT,
              TABLE,
              lanekeeper.rate(),
              orderly.rate(),
              lanekeeper.rate() / orderly.rate(),
              lanekeeper.p99Millis(),
              orderly.p99Millis(),
              lanekeeper.p99Millis() / orderly.p99Millis()));
    }
  }

  private Figures measure(String profile, TestBroker broker, String url) throws IOException {
    try (SpringService service = new SpringService(folder, 4, broker, 16, url)) {
      JavaProcess instance =
          service.start(
              List.of("-XX:TieredStopAtLevel=4", "-Xms1g"),
              List.of(
                  "spring.profiles.active=" + profile,
                  "lanekeeper.enabled=" + profile.equals("lanekeeper"),
                  "spring.datasource.hikari.maximum-pool-size=32",
                  "backlog=" + BACKLOG,
                  "stream=" + STREAM));
      Matcher result =
          SpringService.awaitOutput(instance, "result: (\\S+) messages/s, p99 (\\S+) ms");
      assertThat(TestDatabases.query(Jdbi.create(url), "select count(*) from step_row"))
          .containsExactly(Integer.toString(BACKLOG + STREAM));
      return new Figures(Double.parseDouble(result.group(1)), Double.parseDouble(result.group(2)));
    }
  }
}
