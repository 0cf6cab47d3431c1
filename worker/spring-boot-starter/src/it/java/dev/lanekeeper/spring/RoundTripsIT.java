package dev.lanekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testkit.TestConsumer;
import dev.lanekeeper.testkit.TestMessage;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Spring's transaction adds no round trip to those of the library on PostgreSQL. */
class RoundTripsIT {
  private static final int MESSAGES = 50;

  @Test
  void messageTakesFourRoundTrips() {
    String url = TestApplications.newPostgresUrl();
    int port = URI.create(url.substring("jdbc:".length())).getPort();
    try (FaultProxy proxy = new FaultProxy("127.0.0.1", port);
        ConfigurableApplicationContext context =
            TestApplications.withoutJpa()
                .sources(Notes.class)
                .properties(
                    "spring.datasource.url="
                        + url.replace(":" + port + "/", ":" + proxy.port() + "/"),
                    "spring.datasource.hikari.maximum-pool-size=3")
                .run()) {
      JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
      jdbc.execute("create table note (isolation varchar(99))");
      TestConsumer consumer = TestConsumer.of(context.getBean(Lanekeeper.class), "notes");
      Runnable deliver = () -> consumer.deliver(TestMessage.event("A", "test", "{}"));
      roundTrips(proxy, deliver); // Prepares the statements.

      // The test kit looks for held messages after each delivery.
      assertThat(roundTrips(proxy, deliver) - roundTrips(proxy, consumer::drain)).isLessThan(4.9);
      assertThat(jdbc.queryForList("select isolation from note", String.class))
          .hasSize(2 * MESSAGES)
          .containsOnly("read committed");
    }
  }

  private static double roundTrips(FaultProxy proxy, Runnable action) {
    int before = proxy.roundTrips();
    for (int i = 0; i < MESSAGES; i++) {
      action.run();
    }
    return (proxy.roundTrips() - before) / (double) MESSAGES;
  }

  @LaneListener(topic = "test", consumerGroup = "notes")
  record Notes(JdbcTemplate jdbc) {
    @LaneHandler
    void note(Message message) {
      jdbc.update("insert into note values (current_setting('transaction_isolation'))");
    }
  }
}
