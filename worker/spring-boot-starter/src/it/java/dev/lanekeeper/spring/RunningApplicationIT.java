package dev.lanekeeper.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.engine.ConsumerHealth;
import dev.lanekeeper.engine.LaneConsumer;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.testing.StartedProcesses;
import dev.lanekeeper.testkit.DeliveryResult;
import dev.lanekeeper.testkit.TestConsumer;
import dev.lanekeeper.testkit.TestMessage;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * An application with a pool of four connections, which receives its own outbox through a broker.
 * It starts before the broker.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(240)
class RunningApplicationIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private Process broker;
  private ConfigurableApplicationContext context;
  private LaneConsumer consumer;
  private String url;
  private String endpoints;
  private Health healthWithoutBroker;
  @AutoClose private final RecordedLog log = new RecordedLog();

  /** Blocks two messages until both are running. */
  @LaneListener(topic = "gifts", consumerGroup = "gifts")
  static class Gifts {
    final CountDownLatch running = new CountDownLatch(2);
    final List<String> vouchers = new CopyOnWriteArrayList<>();

    @LaneHandler("gift")
    void gift() throws InterruptedException {
      running.countDown();
      running.await();
    }

    @LaneHandler("voucher")
    void voucher(String body) {
      vouchers.add(body);
    }
  }

  /** The previous version of {@link Gifts}. */
  @LaneListener(topic = "gifts", consumerGroup = "gifts")
  static class OldGifts {
    @LaneHandler("gift")
    void gift() {}
  }

  /** Rejects every message until it is mended. */
  @LaneListener(topic = "stock", consumerGroup = "stock", messagesPerTransaction = "32")
  static class Counts {
    volatile boolean isMended;
    private final JdbcTemplate jdbc;

    Counts(JdbcTemplate jdbc) {
      this.jdbc = jdbc;
    }

    @LaneHandler
    void count(String body) {
      if (!isMended) {
        throw new RejectedMessageException("not yet");
      }
      jdbc.update("insert into counted (body, transaction) values (?, txid_current())", body);
    }
  }

  @LaneListener(topic = "misspelled", consumerGroup = "other")
  static class WrongTopic {
    @LaneHandler
    void on() {}
  }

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
      separate.executeWithoutResult(_ -> {});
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
    int port = freePort();
    url = TestApplications.newPostgresUrl();
    endpoints = "127.0.0.1:" + port;
    context =
        application(Points.class, Gifts.class, StateProbe.class)
            .initializers(_ -> log.attach())
            .properties(
                "spring.datasource.hikari.maximum-pool-size=4",
                "lanekeeper.outage-threshold=2s",
                // Only a commit can wake this relay.
                "lanekeeper.relay-topics=shop,gifts",
                "lanekeeper.relay-poll=1h",
                "lanekeeper.relay-lease=3h")
            .run("--lanekeeper.auto-startup=true");
    consumer = context.getBean(Lanekeeper.class).consumer("points");
    healthWithoutBroker = health();
    StartedProcesses.add("local-broker.jar");
    broker =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-jar",
                "../../ops/local-broker/target/local-broker.jar",
                "--data",
                folder.toString(),
                "--port",
                String.valueOf(port),
                "--topic",
                "shop:4",
                "--group",
                "points:orderly",
                "--topic",
                "gifts:1",
                "--group",
                "gifts:orderly",
                "--topic",
                "stock:1",
                "--group",
                "stock:orderly",
                "--group",
                "other:orderly",
                "--with-parent")
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    requireNonNull(broker.inputReader(UTF_8).readLine(), "the broker did not start");
    awaitStatus(Status.UP);
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private SpringApplicationBuilder application(Class<?>... beans) {
    return TestApplications.withoutJpa(beans)
        .properties(
            "spring.datasource.url=" + url,
            "lanekeeper.endpoints=" + endpoints,
            "lanekeeper.migrate=true");
  }

  private Health health() {
    return context.getBean("lanekeeperHealthIndicator", HealthIndicator.class).health();
  }

  private void awaitStatus(Status status) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(health()).returns(status, Health::getStatus));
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
  void healthNamesTheUnavailableBroker() {
    assertThat(healthWithoutBroker.getStatus()).isEqualTo(Status.UNKNOWN);
    assertThat(healthWithoutBroker.toString())
        .contains("state=STARTING", "no RocketMQ proxy at " + endpoints);
    assertThat(health().toString()).doesNotContain("problem");
  }

  @Test
  void topicThatHasNeverExistedStopsTheStart() {
    assertThatThrownBy(() -> application(WrongTopic.class).run("--lanekeeper.auto-startup=true"))
        .hasMessageContaining("topic 'misspelled' does not exist");
  }

  @Test
  void idleListenerHoldsBackNoConnection() throws InterruptedException {
    send("gifts", "gift", 2);

    assertThat(context.getBean(Gifts.class).running.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
        .isTrue();
    assertThat(log.linesWith("consumer group gifts has a concurrency"))
        .first()
        .asString()
        .endsWith("of 2; the handlers on its pool share 2 of 4 connections");
  }

  @Test
  void concurrencyOfOneCausesAWarning() throws IOException {
    String[] arguments = {
      "--lanekeeper.auto-startup=true",
      "--lanekeeper.preflight=off",
      "--lanekeeper.endpoints=127.0.0.1:" + freePort(),
      "--lanekeeper.relay-enabled=false"
    };
    application(WrongTopic.class)
        .initializers(_ -> log.attach())
        .properties("spring.datasource.hikari.maximum-pool-size=3")
        .run(arguments)
        .close();

    assertThat(log.linesWith("one message at a time"))
        .singleElement()
        .asString()
        .startsWith("WARN");
  }

  @Test
  void groupThatAnOldInstanceParkedForItsTypeIsRedriven() {
    try (ConfigurableApplicationContext old = application(OldGifts.class).run()) {
      TestConsumer gifts = TestConsumer.of(old.getBean(Lanekeeper.class), "gifts");
      assertThat(gifts.deliver(TestMessage.event("bob", "unknown", "0")))
          .isEqualTo(DeliveryResult.PARKED);
      assertThat(gifts.deliver(TestMessage.event("ada", "voucher", "1")))
          .isEqualTo(DeliveryResult.PARKED);
      gifts.deliver(TestMessage.event("ada", "voucher", "2"));

      await().atMost(TIMEOUT).until(() -> gifts.parkedGroups().equals(List.of("bob")));
    }

    // The group opens with its first message, before the second one is applied.
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> assertThat(context.getBean(Gifts.class).vouchers).containsExactly("1", "2"));
    assertThat(
            context
                .getBean(JdbcTemplate.class)
                .queryForList(
                    "select message_group from held_message where redriven_at is not null",
                    String.class))
        .isEmpty();
  }

  @Test
  void redrivenMessagesShareTransactionsInTheirOrder() throws InterruptedException {
    List<String> bodies = IntStream.range(0, 40).mapToObj(String::valueOf).toList();
    try (ConfigurableApplicationContext shop =
        application(Counts.class)
            .properties("spring.datasource.url=" + TestApplications.newPostgresUrl())
            .run("--lanekeeper.auto-startup=true", "--lanekeeper.relay-topics=stock")) {
      JdbcTemplate jdbc = shop.getBean(JdbcTemplate.class);
      jdbc.execute("create table counted (number serial, body text, transaction bigint)");
      OutboxTemplate outbox = shop.getBean(OutboxTemplate.class);
      shop.getBean(TransactionTemplate.class)
          .executeWithoutResult(
              _ -> bodies.forEach(body -> outbox.send("stock", "A", "count", body)));
      await()
          .atMost(TIMEOUT)
          .until(() -> jdbc.queryForList("select 1 from held_message").size() == bodies.size());

      shop.getBean(Counts.class).isMended = true;
      shop.getBean(Lanekeeper.class).consumer("stock").operations("ada", "mended").redriveAll();

      assertThat(jdbc.queryForList("select body from counted order by number", String.class))
          .isEqualTo(bodies);
      assertThat(jdbc.queryForList("select distinct transaction from counted")).hasSize(2);
    }
  }

  @Test
  void busyPoolIsNoOutageButASilentDatabaseIsOneBeforeThePoolGivesUp() throws SQLException {
    HikariDataSource pool = context.getBean(HikariDataSource.class);
    pool.getHikariConfigMXBean().setConnectionTimeout(TIMEOUT.multipliedBy(2).toMillis());
    List<Connection> all = new ArrayList<>();
    try {
      while (all.size() < pool.getMaximumPoolSize()) {
        all.add(pool.getConnection());
      }
      await()
          .during(Duration.ofSeconds(6))
          .atMost(TIMEOUT)
          .until(() -> health().getStatus().equals(Status.UP));

      all.get(0).setAutoCommit(false);
      try (Statement statement = all.get(0).createStatement()) {
        statement.execute("lock table worker");
      }
      awaitStatus(Status.DOWN);
    } finally {
      for (Connection connection : all) {
        connection.close();
      }
    }

    awaitStatus(Status.UP);
  }

  @Test
  void handlersUseHalfOfThePoolAndShareNoTransaction() {
    Points points = context.getBean(Points.class);
    send("shop", "purchase", 100);

    await().atMost(TIMEOUT).until(() -> points.transactions.size() >= 100);
    assertThat(points.transactions).hasSize(100).doesNotHaveDuplicates();
    assertThat(points.maxRunning).hasValueLessThanOrEqualTo(2);
  }

  @Test
  void parkedGroupLeavesTheServiceHealthy() {
    send("shop", "invalid", 1);

    await().atMost(TIMEOUT).until(() -> consumer.health().parkedGroups() == 1);
    assertThat(health().getDetails().get("points")).asString().contains("parkedGroups=1");
    assertThat(health().getStatus()).isEqualTo(Status.UP);
  }

  @Test
  void metricsAreInTheApplicationsRegistry() {
    assertThat(context.getBean(MeterRegistry.class).getMeters())
        .anyMatch(meter -> "points".equals(meter.getId().getTag("consumer_group")));
  }

  @Test
  void pauseAndStopKeepThePoolsConnections() {
    // The fifth session writes the heartbeats.
    List<Integer> before =
        await().atMost(TIMEOUT).until(this::sessions, sessions -> sessions.size() == 5);

    consumer.operations("test", "test").pause();
    await().atMost(TIMEOUT).until(() -> consumer.health().state() == ConsumerHealth.State.PAUSED);
    context.stop();
    assertThat(sessions()).filteredOn(before::contains).hasSizeGreaterThanOrEqualTo(4);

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

  private void send(String topic, String type, int count) {
    OutboxTemplate outbox = context.getBean(OutboxTemplate.class);
    context
        .getBean(TransactionTemplate.class)
        .executeWithoutResult(_ ->
            IntStream.range(0, count)
                .forEach(index -> outbox.send(topic, type + index % 20, type, "{}")));
  }
}
