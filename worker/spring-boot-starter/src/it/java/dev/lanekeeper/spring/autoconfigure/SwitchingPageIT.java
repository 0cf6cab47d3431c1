package dev.lanekeeper.spring.autoconfigure;

import static dev.lanekeeper.spring.autoconfigure.ShopService.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.engine.ConsumerHealth;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.spring.LaneHandler;
import dev.lanekeeper.spring.LaneListener;
import dev.lanekeeper.spring.TestApplications;
import dev.lanekeeper.testing.ManualPage;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.health.HealthEndpointGroups;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Services with the properties of worker/docs/switching.md. */
class SwitchingPageIT {

  /** Fails for eight seconds from its first call. */
  @LaneListener(topic = "pay", consumerGroup = "points", transactional = false)
  static class Payments {
    final CountDownLatch applied = new CountDownLatch(1);
    private final AtomicReference<Instant> firstCall = new AtomicReference<>();

    @LaneHandler
    void on() {
      firstCall.compareAndSet(null, Instant.now());
      if (Duration.between(firstCall.get(), Instant.now()).toSeconds() < 8) {
        throw new IllegalStateException("the bank is down");
      }
      applied.countDown();
    }
  }

  @Test
  void retriesOutlastAShortOutageAndTheEndpointReplaysDeadLetters() throws Exception {
    try (ShopService service = start(propertiesWith("on-exhausted"))) {
      service.send("pay", "bob", "payment");
      service.send("shop", "ada", "invalid", "purchase");
      service.awaitSteps("points", "ada", "2");
      assertThat(act(service, "replay-dead-letters").get("problem"))
          .asString()
          .contains("1 dead letter left", "no price list");

      service.bean(ShopService.Points.class).acceptedGroups.add("ada");
      assertThat(act(service, "replay-dead-letters"))
          .isEqualTo(Map.of("done", true, "processedMessages", 1));
      assertThat(act(service, "replay-dead-letters"))
          .isEqualTo(Map.of("done", true, "processedMessages", 0));
      assertThat(service.steps("points", "ada")).containsExactly("2", "1");
      assertThat(service.bean(Payments.class).applied.await(2, TimeUnit.MINUTES)).isTrue();
    }
  }

  @Test
  void healthGroupAllowsAStartWithoutLanekeeper() throws IOException {
    try (ConfigurableApplicationContext context =
        TestApplications.withoutJpa()
            .properties(propertiesWith("health.group"))
            .run("--lanekeeper.enabled=false")) {
      assertThat(context.getBean(HealthEndpointGroups.class).getNames()).contains("traffic");
    }
  }

  @Test
  void pauseThatNobodyAskedForIsDownUntilTheEndpointAcceptsTheLoss() {
    try (ShopService service = new ShopService(withActions(ShopService.application()))) {
      Lanekeeper engine = service.bean(Lanekeeper.class);
      engine.consumer("points").operations("lanekeeper", "maintenance").pause();
      await()
          .atMost(TIMEOUT)
          .until(() -> engine.consumer("points").health().state() == ConsumerHealth.State.PAUSED);
      assertThat(HealthReport.of(engine).status()).isEqualTo("UP");

      // The rows that workers write when they find the offsets of another listener.
      service
          .bean(JdbcTemplate.class)
          .batchUpdate(
              "insert into commit_loss (consumer_group, topic, cause, evidence, detected_at, reset_to) values ('points', 'shop', 'skipped', 'a gap', now(), now())",
              "update consumer_pause set reason = 'skipped; see ops/README.md#the-database-was-restored'");
      await().atMost(TIMEOUT).until(() -> HealthReport.of(engine).status().equals("DOWN"));
      assertThat(act(service, "resume").get("error"))
          .asString()
          .containsSubsequence("another listener", "accept-loss", "rewind --to-restore");

      assertThat(act(service, "accept-loss")).containsEntry("done", true);
      service.send("shop", "ada", "purchase");
      service.awaitSteps("points", "ada", "1");
      assertThat(HealthReport.of(engine).status()).isEqualTo("UP");
    }
  }

  private static String[] propertiesWith(String word) throws IOException {
    return new ManualPage("worker/docs/switching.md")
        .examples("properties").stream()
            .filter(example -> example.contains(word))
            .flatMap(String::lines)
            .toArray(String[]::new);
  }

  private static ShopService start(String... properties) {
    return new ShopService(
        withActions(ShopService.application().sources(Payments.class).properties(properties)));
  }

  private static SpringApplicationBuilder withActions(SpringApplicationBuilder application) {
    return application.properties(
        "management.endpoints.web.exposure.include=lanekeeper",
        EndpointAccess.PROPERTY + "=unrestricted",
        EndpointAccess.SHOW_PAYLOADS + "=true");
  }

  private static Map<String, Object> act(ShopService service, String action) {
    return service
        .bean(LanekeeperEndpoint.class)
        .act(SecurityContext.NONE, "points", action, "test", "shop", null, null)
        .getBody();
  }
}
