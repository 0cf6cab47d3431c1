package dev.lanekeeper.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.engine.BatchInterceptor;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.testkit.DeliveryResult;
import dev.lanekeeper.testkit.TestConsumer;
import dev.lanekeeper.testkit.TestMessage;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;

/** Messages that share a transaction have the same results as in transactions of their own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SharedTransactionsTest {

  private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

  @AutoClose
  private final ConfigurableApplicationContext context =
      TestApplications.withJpa(Script.class, Sharing.class, Mixed.class, Marking.class)
          .properties("spring.jpa.hibernate.ddl-auto=create")
          .run();

  private final Script script = context.getBean(Script.class);
  private final JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
  private final EntityManager entities =
      SharedEntityManagerCreator.createSharedEntityManager(
          context.getBean(EntityManagerFactory.class));

  record AfterCommit(Runnable action) implements TransactionSynchronization {
    @Override
    public void afterCommit() {
      action.run();
    }
  }

  record BeforeCommit(Runnable action) {}

  static class Script implements BatchInterceptor {
    Consumer<String> handler = _ -> {};
    Runnable interceptor = () -> {};
    boolean surroundsAfterCommit;

    @Override
    public boolean surroundsAfterCommit() {
      return surroundsAfterCommit;
    }

    @Override
    public void intercept(Message message, Invocation invocation) throws Exception {
      TENANT.set(message.messageGroup());
      try {
        interceptor.run();
        invocation.proceed();
      } finally {
        TENANT.remove();
      }
    }

    @Override
    public void interceptBatch(List<Message> messages, Invocation invocation) throws Exception {
      intercept(messages.get(0), invocation);
    }

    @TransactionalEventListener
    void on(AfterCommit event) {
      event.action().run();
    }

    @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
    void on(BeforeCommit event) {
      event.action().run();
    }
  }

  interface Scripted {
    Script script();

    @LaneHandler
    default void on(Message message) {
      script().handler.accept(message.messageGroup());
    }
  }

  @LaneListener(topic = "shop", consumerGroup = "sharing", messagesPerTransaction = "32")
  record Sharing(Script script) implements Scripted {}

  @LaneListener(topic = "shop", consumerGroup = "marking", messagesPerTransaction = "32")
  record Marking(Script script) implements Scripted {}

  @LaneListener(topic = "shop", consumerGroup = "mixed")
  record Mixed(Script script) implements Scripted {
    @LaneHandler(value = "other", batch = true)
    void others(List<String> bodies) {}
  }

  @BeforeEach
  void reset() {
    script.surroundsAfterCommit = true;
    script.interceptor = () -> {};
    jdbc.batchUpdate(
        "delete from note", "delete from stock", "insert into stock (id, amount) values (1, 2)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sharing", "mixed"})
  void findSeesTheJpqlUpdateOfAnEarlierMessage(String listener) {
    deliver(
        listener,
        _ -> {
          if (entities.find(Stock.class, 1).amount > 0) {
            entities.createQuery("update Stock set amount = amount - 1").executeUpdate();
          }
        });

    assertThat(stock()).isZero();
  }

  @Test
  void myBatisSeesTheJdbcUpdateOfAnEarlierMessage() {
    deliver(
        "sharing",
        _ -> {
          if (context.getBean(SqlMapper.class).number("select amount from stock") > 0) {
            jdbc.update("update stock set amount = amount - 1");
          }
        });

    assertThat(stock()).isZero();
  }

  @Test
  void beforeCommitActionCanStillChangeItsEntity() {
    deliver(
        "sharing",
        _ -> {
          Stock stock = entities.find(Stock.class, 1);
          context.publishEvent(new BeforeCommit(() -> stock.amount++));
        });

    assertThat(stock()).isEqualTo(5);
  }

  @Test
  void failingAfterCommitActionSkipsOnlyThoseOfItsOwnMessage() {
    List<String> done = new ArrayList<>();
    deliver(
        "sharing",
        group -> {
          afterCommit(() -> Assert.state(!group.equals("a"), "planned"));
          afterCommit(() -> done.add(group));
        });

    assertThat(done).containsExactly("b", "c");
  }

  @Test
  void afterCommitActionsHaveTheTenantOfTheirMessage() {
    List<String> tenants = new ArrayList<>();
    script.interceptor = this::stock;
    deliver(
        "sharing",
        group -> {
          afterCommit(() -> tenants.add(group + TENANT.get()));
          context.publishEvent(new AfterCommit(() -> tenants.add(TENANT.get())));
        });

    assertThat(tenants).containsExactly("aa", "bb", "cc", "a", "b", "c");
  }

  @Test
  void interceptorCanStayOutOfAfterCommitActions() {
    List<String> calls = new ArrayList<>();
    script.surroundsAfterCommit = false;
    script.interceptor = () -> calls.add(TENANT.get());
    deliver("sharing", _ -> afterCommit(() -> calls.add("action")));

    assertThat(calls).containsExactly("a", "b", "c", "action", "action", "action");
  }

  @Test
  void interceptorWritesOnceAndTheActionStillRuns() {
    script.interceptor = () -> jdbc.update("update stock set amount = amount + 1");
    deliver(
        "sharing", group -> afterCommit(() -> jdbc.update("insert into note values (?)", group)));

    assertThat(stock()).isEqualTo(5);
    assertThat(jdbc.queryForList("select * from note")).hasSize(3);
  }

  @Test
  void methodThatReturnedAndIsCalledAgainCausesAWarning() {
    Set<String> seen = new HashSet<>();
    try (RecordedLog log = new RecordedLog()) {
      deliver("marking", group -> Assert.state(!group.equals("a") || !seen.add(group), "planned"));
      assertThat(log.linesWith("returned normally"))
          .as("the call that failed was the first")
          .isEmpty();

      deliver("marking", group -> Assert.state(!group.equals("b") || !seen.add(group), "planned"));
      assertThat(log.linesWith("returned normally"))
          .singleElement()
          .asString()
          .contains("WARN", "Marking.on", "of group a");
    }
  }

  private void deliver(String listener, Consumer<String> handler) {
    script.handler = handler;
    List<TestMessage> messages =
        Stream.of("a", "b", "c").map(group -> TestMessage.event(group, "sale", "{}")).toList();
    assertThat(TestConsumer.of(context.getBean(Lanekeeper.class), listener).deliverAll(messages))
        .containsOnly(DeliveryResult.APPLIED);
  }

  private static void afterCommit(Runnable action) {
    TransactionSynchronizationManager.registerSynchronization(new AfterCommit(action));
  }

  private int stock() {
    return requireNonNull(jdbc.queryForObject("select amount from stock", Integer.class));
  }
}
