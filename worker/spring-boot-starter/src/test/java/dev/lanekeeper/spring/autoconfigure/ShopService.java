package dev.lanekeeper.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.spring.LaneHandler;
import dev.lanekeeper.spring.LaneListener;
import dev.lanekeeper.spring.OutboxTemplate;
import dev.lanekeeper.spring.TestApplications;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** A running service with local delivery, whose listeners write to a table. Not thread-safe. */
final class ShopService implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final ConfigurableApplicationContext context;

  /** Rejects the type "invalid" until the test accepts its group. */
  @LaneListener(topic = "shop", consumerGroup = "points")
  static class Points {
    final Set<String> acceptedGroups = ConcurrentHashMap.newKeySet();
    final CountDownLatch slowMayEnd = new CountDownLatch(1);
    private final JdbcTemplate jdbc;

    Points(JdbcTemplate jdbc) {
      this.jdbc = jdbc;
      jdbc.execute(
          "create table booking (id serial, listener varchar(20), customer varchar(20), step bigint)");
    }

    @LaneHandler
    void on(Message message) throws InterruptedException {
      book(jdbc, "points", message);
      if (message.type().equals("slow")) {
        slowMayEnd.await();
      }
      if (message.type().equals("invalid") && !acceptedGroups.contains(message.messageGroup())) {
        throw new RejectedMessageException("no price list");
      }
    }
  }

  @LaneListener(topic = "shop", consumerGroup = "mail", tags = "refund")
  record Mail(JdbcTemplate jdbc) {
    @LaneHandler
    void on(Message message) {
      book(jdbc, "mail", message);
    }
  }

  private static void book(JdbcTemplate jdbc, String listener, Message message) {
    jdbc.update(
        "insert into booking (listener, customer, step) values (?, ?, ?)",
        listener,
        message.messageGroup(),
        message.sequence().orElseThrow());
  }

  ShopService(SpringApplicationBuilder application) {
    context = application.run("--lanekeeper.auto-startup=true", "--lanekeeper.local-delivery=true");
  }

  static SpringApplicationBuilder application() {
    return TestApplications.withoutJpa(Points.class, Mail.class);
  }

  ConfigurableApplicationContext context() {
    return context;
  }

  <T> T bean(Class<T> type) {
    return context.getBean(type);
  }

  /** Sends one message for each type. Its body is {@code {"secret":"TYPE"}}. */
  void send(String topic, String customer, String... types) {
    bean(TransactionTemplate.class)
        .executeWithoutResult(_ -> {
          for (String type : types) {
            bean(OutboxTemplate.class).send(topic, customer, type, Map.of("secret", type));
          }
        });
  }

  List<String> query(String sql, Object... arguments) {
    return bean(JdbcTemplate.class).queryForList(sql, String.class, arguments);
  }

  List<String> steps(String listener, String customer) {
    return query(
        "select step from booking where listener = ? and customer = ? order by id",
        listener,
        customer);
  }

  void awaitSteps(String listener, String customer, String... steps) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(steps(listener, customer)).containsExactly(steps));
  }

  @Override
  public void close() {
    context.close();
  }
}
