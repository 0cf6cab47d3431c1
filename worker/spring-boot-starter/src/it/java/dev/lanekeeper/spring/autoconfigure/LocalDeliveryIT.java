package dev.lanekeeper.spring.autoconfigure;

import static dev.lanekeeper.spring.autoconfigure.ShopService.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.engine.ConsumerHealth;
import dev.lanekeeper.engine.LaneConsumer;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.spring.OutboxTemplate;
import dev.lanekeeper.spring.RecordedLog;
import dev.lanekeeper.spring.TestApplications;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** A service without a broker, whose settings are otherwise those of production. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LocalDeliveryIT {
  @AutoClose private final RecordedLog log = new RecordedLog();

  @AutoClose
  private final ShopService service =
      new ShopService(
          ShopService.application()
              .initializers(_ -> log.attach())
              .properties(
                  "spring.datasource.url=" + TestApplications.newPostgresUrl(),
                  "lanekeeper.migrate=true",
                  "lanekeeper.mode=pull",
                  "lanekeeper.name-server=rocketmq.invalid:9876",
                  "lanekeeper.on-lost-commits=rewind"));

  @Test
  void isOffByDefault() {
    try (ConfigurableApplicationContext context = TestApplications.withoutJpa().run()) {
      assertThat(context.getBean(Lanekeeper.class).deliversLocally()).isFalse();
    }
  }

  @Test
  void logAndHealthShowThatItIsOn() {
    assertThat(log.linesWith("LOCAL DELIVERY IS ON")).first().asString().startsWith("WARN");
    assertThat(outboxHealth().getDetails()).containsEntry("localDelivery", true);
  }

  @Test
  void listenersGetTheCommittedMessagesOfTheirTagsOnceAndInOrder() {
    service
        .bean(TransactionTemplate.class)
        .executeWithoutResult(status -> {
          service.bean(OutboxTemplate.class).send("shop", "undone", "purchase", "{}");
          status.setRollbackOnly();
        });
    service.send("shop", "ada", "refund", "refund", "purchase");
    service.awaitSteps("points", "ada", "1", "2", "3");

    // The relay sends the messages again, as after a crash.
    awaitSent("ada");
    service
        .bean(TransactionTemplate.class)
        .executeWithoutResult(_ -> {
          JdbcTemplate jdbc = service.bean(JdbcTemplate.class);
          jdbc.update("update outbox set sent_at = null where message_group = 'ada'");
          jdbc.update("delete from outbox_sent where message_group = 'ada'");
        });
    awaitSent("ada");

    assertThat(service.steps("points", "ada")).containsExactly("1", "2", "3");
    assertThat(service.steps("mail", "ada")).containsExactly("1", "2");
    assertThat(service.query("select status from held_message where message_group = 'ada'"))
        .isEmpty();
    assertThat(service.steps("points", "undone")).isEmpty();
  }

  @Test
  void sqlFilterIsRefused() {
    assertThatThrownBy(() ->
            new ShopService(
                ShopService.application()
                    .properties("lanekeeper.consumers.points.sql-filter=region = 'eu'")))
        .hasMessageContaining("local delivery cannot evaluate an SQL filter");
  }

  @Test
  void slowGroupDelaysNoOther() {
    service.send("shop", "slow", "slow", "purchase");
    try {
      awaitSent("slow");
      service.send("shop", "fast", "purchase");
      service.awaitSteps("points", "fast", "1");
    } finally {
      service.bean(ShopService.Points.class).slowMayEnd.countDown();
    }
    service.awaitSteps("points", "slow", "1", "2");
  }

  @Test
  void messagesWaitInTheOutboxDuringAPauseAndARestart() {
    LaneConsumer points = service.bean(Lanekeeper.class).consumer("points");
    points.operations("ann", "test").pause();
    await().atMost(TIMEOUT).until(() -> points.health().state() == ConsumerHealth.State.PAUSED);
    service.context().stop();
    service.send("shop", "bob", "purchase", "purchase");
    service.context().start();
    await().atMost(TIMEOUT).until(() -> !service.bean(Lanekeeper.class).outboxHealth().isEmpty());
    assertThat(unsent("bob")).hasSize(2);

    points.operations("ann", "test").resume();

    service.awaitSteps("points", "bob", "1", "2");
  }

  @Test
  void messageWithoutAListenerStaysInTheOutboxAndIsReported() {
    JdbcTemplate jdbc = service.bean(JdbcTemplate.class);
    service.send("billing", "eve", "invoice");
    jdbc.update(
        "update outbox set written_at = written_at - interval '2' minute where topic = 'billing'");
    try {
      await().atMost(TIMEOUT).until(() -> outboxHealth().getStatus().equals(Status.UNKNOWN));

      assertThat(outboxHealth().getDetails().get("topics"))
          .asString()
          .contains("topic=billing, unsent=1, oldestSeconds=1", "failedSends=0");
      assertThat(service.bean(MeterRegistry.class).get("lanekeeper.outbox.oldest").gauge().value())
          .isGreaterThanOrEqualTo(120);
    } finally {
      jdbc.update("delete from outbox where topic = 'billing'");
    }
  }

  @Test
  void healthHasNoErrorOfTheOutbox() {
    JdbcTemplate jdbc = service.bean(JdbcTemplate.class);
    Lanekeeper engine = service.bean(Lanekeeper.class);
    service.send("mail", "kim", "letter");
    jdbc.update(
        "insert into outbox_failure (topic, failed_sends, last_error, failed_at)"
            + " values ('mail', 3, 'DE02 is too large', current_timestamp)");
    try {
      await()
          .atMost(TIMEOUT)
          .until(() ->
              new LanekeeperEndpoint(engine, false, true).overview().toString().contains("DE02"));

      assertThat(outboxHealth().toString()).contains("failedSends=3").doesNotContain("DE02");
      assertThat(new LanekeeperEndpoint(engine, false, false).overview().toString())
          .doesNotContain("DE02");
    } finally {
      jdbc.update("delete from outbox where topic = 'mail'");
    }
  }

  private void awaitSent(String customer) {
    await().atMost(TIMEOUT).until(() -> unsent(customer).isEmpty());
  }

  private List<String> unsent(String customer) {
    return service.query(
        "select sequence from outbox where message_group = ? and sent_at is null", customer);
  }

  private Health outboxHealth() {
    return service
        .context()
        .getBean("lanekeeperOutboxHealthIndicator", HealthIndicator.class)
        .health();
  }
}
