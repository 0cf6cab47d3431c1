package dev.lanekeeper.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.engine.ConsumerHealth;
import dev.lanekeeper.engine.LaneConsumer;
import dev.lanekeeper.engine.Lanekeeper;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * An application with a pool of four connections, which receives its own outbox through a broker.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(240)
class RunningApplicationIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private Process broker;
  private ConfigurableApplicationContext context;
  private LaneConsumer consumer;

  /** Records its transactions, and needs a second connection for each message. */
  @LaneListener(topic = "shop", consumerGroup = "points")
  static class Points implements MessageHandler {
    final List<String> transactions = new CopyOnWriteArrayList<>();
    final AtomicInteger maxRunning = new AtomicInteger();
    private final AtomicInteger running = new AtomicInteger();
    private final TransactionTemplate separate;

    Points(PlatformTransactionManager manager) {
      separate =
          new TransactionTemplate(
              manager,
              new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW));
    }

    @Override
    public Optional<String> handle(Message message, Handle handle) {
      if (message.type().equals("invalid")) {
        throw new RejectedMessageException("invalid");
      }
      maxRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
      separate.executeWithoutResult(status -> {});
      transactions.add(handle.select("select txid_current()").mapTo(String.class).one());
      running.decrementAndGet();
      return Optional.empty();
    }

    @Override
    public boolean canShareTransactions() {
      return true;
    }
  }

  /** Records the consumer's state before the application is ready, and when beans are destroyed. */
  static class StateProbe implements ApplicationRunner, DisposableBean {
    final List<ConsumerHealth.State> states = new ArrayList<>();
    private final LaneConsumer consumer;

    StateProbe(Lanekeeper engine) {
      consumer = engine.consumer("points");
    }

    @Override
    public void run(ApplicationArguments arguments) {
      states.add(consumer.health().state());
    }

    @Override
    public void destroy() {
      states.add(consumer.health().state());
    }
  }

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    broker =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-jar",
                "../../ops/local-broker/target/local-broker.jar",
                "--data",
                folder.toString(),
                "--port",
                "0",
                "--topic",
                "shop:4",
                "--group",
                "points:orderly",
                "--with-parent")
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    String url = TestApplications.newPostgresUrl();
    String ready = requireNonNull(broker.inputReader(UTF_8).readLine(), "the broker did not start");
    context =
        TestApplications.withoutJpa(Points.class, StateProbe.class)
            .properties(
                "spring.datasource.url=" + url,
                "spring.datasource.hikari.maximum-pool-size=4",
                "lanekeeper.endpoints=" + ready.replaceAll(".*endpoints=(\\S+).*", "$1"),
                "lanekeeper.migrate=true",
                // Only a commit can wake this relay.
                "lanekeeper.relay-topics=shop",
                "lanekeeper.relay-poll=1h",
                "lanekeeper.relay-lease=3h")
            .run("--lanekeeper.auto-startup=true");
    consumer = context.getBean(Lanekeeper.class).consumer("points");
  }

  @AfterAll
  void consumerRunsOnlyBetweenReadinessAndTheDestructionOfBeans() throws InterruptedException {
    try {
      StateProbe probe = context.getBean(StateProbe.class);
      context.close();
      assertThat(probe.states)
          .containsExactly(ConsumerHealth.State.STOPPED, ConsumerHealth.State.STOPPED);
    } finally {
      broker.destroyForcibly().waitFor();
    }
  }

  @Test
  void handlersUseHalfOfThePoolAndShareNoTransaction() {
    Points points = context.getBean(Points.class);
    send("purchase", 100);

    await().atMost(TIMEOUT).until(() -> points.transactions.size() >= 100);
    assertThat(points.transactions).hasSize(100).doesNotHaveDuplicates();
    assertThat(points.maxRunning).hasValueLessThanOrEqualTo(2);
  }

  @Test
  void parkedGroupLeavesTheServiceHealthy() {
    HealthIndicator indicator = context.getBean("lanekeeperHealthIndicator", HealthIndicator.class);
    send("invalid", 1);

    await().atMost(TIMEOUT).until(() -> indicator.health().toString().contains("parkedGroups=1"));
    assertThat(indicator.health().getStatus()).isEqualTo(Status.UP);
  }

  @Test
  void metricsAreInTheApplicationsRegistry() {
    assertThat(context.getBean(MeterRegistry.class).getMeters())
        .anyMatch(meter -> "points".equals(meter.getId().getTag("consumer_group")));
  }

  @Test
  void pauseAndStopKeepThePoolsConnections() {
    List<Integer> before =
        await().atMost(TIMEOUT).until(this::sessions, sessions -> sessions.size() == 4);

    consumer.operations("test", "test").pause();
    await().atMost(TIMEOUT).until(() -> consumer.health().state() == ConsumerHealth.State.PAUSED);
    context.stop();
    assertThat(sessions()).isEqualTo(before);

    consumer.operations("test", "test").resume();
    context.start();
    await()
        .atMost(TIMEOUT)
        .until(() -> consumer.health().state() == ConsumerHealth.State.RECEIVING);
  }

  private List<Integer> sessions() {
    return context
        .getBean(JdbcTemplate.class)
        .queryForList(
            "select pid from pg_stat_activity where datname = current_database() and backend_type = 'client backend' order by pid",
            Integer.class);
  }

  private void send(String type, int count) {
    OutboxTemplate outbox = context.getBean(OutboxTemplate.class);
    context
        .getBean(TransactionTemplate.class)
        .executeWithoutResult(
            status ->
                IntStream.range(0, count)
                    .forEach(index -> outbox.send("shop", type + index % 20, type, "{}")));
  }
}
