package dev.lanekeeper.e2e.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.NonTransactionalHandler;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.RestartableServer;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What idle consumers with three parked groups cost an application with ten connections, as the JVM
 * and the server count.
 */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
@Order(1) // It mostly waits, and other tests can use that time.
@Tag("long")
class ManyConsumersIT {
  /** The first audit and the first purge of each consumer belong to the start. */
  private static final Duration START = Duration.ofSeconds(80);

  private static final Duration WINDOW = Duration.ofSeconds(60);

  private final String name = "many-" + UUID.randomUUID();

  @ParameterizedTest
  @CsvSource({"POSTGRESQL, 1", "POSTGRESQL, 20", "POSTGRESQL, 50", "MARIADB, 50"})
  void idleConsumersCostLittleMoreThanListeners(
      DatabaseProduct product, int consumers, TestBroker broker) throws Exception {
    broker.createTopic(name, 4);
    List<String> groups = IntStream.range(0, consumers).mapToObj(i -> name + "-" + i).toList();
    groups.forEach(group -> broker.createGroup(group, true));
    broker.createGroup(name, true);
    try (Sender sender = new Sender(broker.endpoints(), name)) {
      Stream.of("a", "b", "c").forEach(group -> sender.sendPlain(group, group, "{}"));
    }
    DefaultMQPushConsumer listener = listener(broker);
    try (RestartableServer server = RestartableServer.start(product)) {
      String url = server.newUrl();
      LongSupplier statements = statementCounter(server, url);
      try (ApplicationPool pool = ApplicationPool.open(ApplicationPool.Kind.HIKARI, url, 10);
          Lanekeeper keeper = engine(pool, broker, groups)) {
        keeper.migrate();
        ThreadGroup ofListener =
            threadsOf(() -> {
              listener.start();
              return true;
            });
        ThreadGroup ofEngine = threadsOf(Executors.callable(keeper::start));

        idle(START);
        long before = statements.getAsLong();
        idle(WINDOW);
        double perSecond = (double) (statements.getAsLong() - before) / WINDOW.toSeconds();
        System.out.printf(
            "%s, %d idle consumers: %.1f statements/s, %d threads; a listener has %d%n",
            product, consumers, perSecond, ofEngine.activeCount(), ofListener.activeCount());
        assertThat(keeper.consumers())
            .allMatch(consumer -> consumer.health().isReady())
            .allMatch(consumer -> consumer.health().parkedGroups() == 3);
        assertThat(perSecond).isBetween(2.0, 15.0);
        // One consumer bears the scheduler and the relay alone.
        assertThat((double) ofEngine.activeCount())
            .isLessThanOrEqualTo(
                Math.max(1.2 * consumers * ofListener.activeCount(), ofListener.activeCount() + 8));
      }
    } finally {
      listener.shutdown();
    }
  }

  private static void idle(Duration time) {
    await().pollDelay(time).forever().until(() -> true);
  }

  private Lanekeeper engine(ApplicationPool pool, TestBroker broker, List<String> groups) {
    NonTransactionalHandler handler =
        _ -> {
          throw new IllegalStateException("the message is broken");
        };
    Lanekeeper.Builder builder =
        Lanekeeper.builder(pool.dataSource())
            .set("mode", "pull")
            .set("name-server", broker.nameServer())
            .set("max-attempts", 1)
            .set("redrive-after", "1h,2h,3h")
            .relay();
    groups.forEach(group -> builder.consumer(name, group, consumer -> consumer.handler(handler)));
    return builder.build();
  }

  /** Returns the client that rocketmq-spring starts for each listener. */
  private DefaultMQPushConsumer listener(TestBroker broker) throws Exception {
    DefaultMQPushConsumer listener = new DefaultMQPushConsumer(name);
    listener.setNamesrvAddr(broker.nameServer());
    listener.subscribe(name, "*");
    listener.registerMessageListener(
        (MessageListenerOrderly) (_, _) -> ConsumeOrderlyStatus.SUCCESS);
    return listener;
  }

  /** Other tests share the JVM, so the threads are counted in a group, which they inherit. */
  private static ThreadGroup threadsOf(Callable<?> start) throws Exception {
    ThreadGroup group = new ThreadGroup("counted");
    FutureTask<?> task = new FutureTask<>(start);
    new Thread(group, task).start();
    task.get();
    return group;
  }

  private static LongSupplier statementCounter(RestartableServer server, String url)
      throws Exception {
    Jdbi jdbi = Jdbi.create(url);
    if (server.product() == DatabaseProduct.MARIADB) {
      return () ->
          jdbi.withHandle(handle ->
              handle
                  .select("show global status like 'Questions'")
                  .map((row, _) -> row.getLong(2))
                  .one());
    }
    jdbi.useHandle(handle -> {
      handle.execute("create extension pg_stat_statements");
      handle.execute("alter system set shared_preload_libraries = 'pg_stat_statements'");
    });
    server.stopImmediately();
    server.startAgain();
    return () ->
        jdbi.withHandle(handle ->
            handle
                .select("select coalesce(sum(calls), 0) from pg_stat_statements")
                .mapTo(Long.class)
                .one());
  }
}
