package dev.lanekeeper.spring;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.MessageInterceptor;
import dev.lanekeeper.testkit.TestConsumer;
import dev.lanekeeper.testkit.TestMessage;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.orm.jpa.SharedEntityManagerCreator;

/** An application on a database server, whose listener runs the code of a test. Not thread-safe. */
final class ScriptedApplication implements AutoCloseable {
  static final int MAX_ATTEMPTS = 2;

  /** Each database and each transaction manager occurs with and without auto-commit. */
  enum Setup {
    POSTGRES_JDBC(true, false),
    POSTGRES_JPA_WITHOUT_AUTO_COMMIT(true, true),
    MARIADB_JDBC_WITHOUT_AUTO_COMMIT(false, false),
    MARIADB_JPA(false, true);

    private final boolean postgres;
    private final boolean jpa;

    Setup(boolean postgres, boolean jpa) {
      this.postgres = postgres;
      this.jpa = jpa;
    }
  }

  /** The code of a handler, which gets the number of its call, from 1. */
  interface Script {
    void run(int call) throws Exception;
  }

  private final Setup setup;
  private final String url;
  private final ConfigurableApplicationContext context;
  private final ScriptedListener listener;
  private final TestConsumer consumer;
  private final Handle observer;
  private TestMessage message = newMessage();

  ScriptedApplication(Setup setup) {
    this.setup = setup;
    url = setup.postgres ? TestApplications.newPostgresUrl() : TestApplications.newMariaDbUrl();
    observer = connect();
    observer.execute("create table note (content varchar(100))");
    observer.execute("create table scratch (id integer primary key)");
    context =
        (setup.jpa ? TestApplications.withJpa() : TestApplications.withoutJpa())
            .sources(ScriptedListener.class)
            .properties(
                "spring.datasource.url=" + url,
                "spring.datasource.hikari.maximum-pool-size=3",
                "spring.datasource.hikari.auto-commit=" + (setup.postgres != setup.jpa),
                "spring.datasource.hikari.transaction-isolation=TRANSACTION_REPEATABLE_READ",
                "spring.datasource.hikari.connection-init-sql="
                    + (setup.postgres ? "" : "set time_zone = '+08:00'"),
                "lanekeeper.max-attempts=" + MAX_ATTEMPTS)
            .run();
    listener = bean(ScriptedListener.class);
    consumer = TestConsumer.of(bean(Lanekeeper.class), "scripted");
  }

  void reset() {
    Stream.of("note", "scratch", "outbox", "held_message")
        .forEach(table -> executeElsewhere("delete from " + table));
    listener.calls = 0;
    intercept((_, invocation) -> invocation.proceed());
  }

  /** Delivers the first message of a new group, with all its attempts. */
  void deliver(Script script) {
    listener.script = script;
    message = newMessage();
    consumer.deliver(message);
  }

  void deliverAgain() {
    consumer.deliver(message);
  }

  private static TestMessage newMessage() {
    return TestMessage.event(UUID.randomUUID().toString(), "test", "{}");
  }

  void intercept(MessageInterceptor interceptor) {
    listener.interceptor = interceptor;
  }

  int calls() {
    return listener.calls;
  }

  /** Returns the handle of the running handler. */
  Handle handle() {
    return requireNonNull(listener.handle);
  }

  <T> T bean(Class<T> type) {
    return context.getBean(type);
  }

  EntityManager entities() {
    return SharedEntityManagerCreator.createSharedEntityManager(bean(EntityManagerFactory.class));
  }

  boolean isPostgres() {
    return setup.postgres;
  }

  boolean usesJpa() {
    return setup.jpa;
  }

  /** Opens a connection outside the pool. */
  Handle connect() {
    return Jdbi.open(url);
  }

  void executeElsewhere(String sql) {
    observer.execute(sql);
  }

  /** Returns the first column of committed rows. */
  List<String> rows(String sql) {
    return observer.select(sql).mapTo(String.class).list();
  }

  List<String> notes() {
    return rows("select content from note");
  }

  Optional<String> parkingError() {
    return rows("select last_error from held_message").stream().findFirst();
  }

  List<String> queryEachPooledConnection(String sql) {
    Jdbi pool = Jdbi.create(bean(DataSource.class));
    try (Handle first = pool.open();
        Handle second = pool.open();
        Handle third = pool.open()) {
      return Stream.of(first, second, third)
          .map(handle -> handle.select(sql).mapTo(String.class).one())
          .toList();
    }
  }

  @Override
  public void close() {
    context.close();
    observer.close();
  }

  @Override
  public String toString() {
    return setup.name();
  }

  @LaneListener(topic = "test", consumerGroup = "scripted")
  static class ScriptedListener implements MessageHandler, MessageInterceptor {
    private Script script = _ -> {};
    private MessageInterceptor interceptor = (_, invocation) -> invocation.proceed();
    private @Nullable Handle handle;
    private int calls;

    @Override
    public Optional<String> handle(Message message, Handle handle) throws Exception {
      this.handle = handle;
      script.run(++calls);
      return Optional.empty();
    }

    @Override
    public void intercept(Message message, Invocation invocation) throws Exception {
      interceptor.intercept(message, invocation);
    }
  }
}
