package dev.lanekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.baomidou.dynamic.datasource.DynamicRoutingDataSource;
import com.baomidou.dynamic.datasource.toolkit.DynamicDataSourceContextHolder;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.testkit.DeliveryResult;
import dev.lanekeeper.testkit.TestConsumer;
import dev.lanekeeper.testkit.TestMessage;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.beans.factory.config.BeanDefinitionCustomizer;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** Applications with the two databases "main" and "report". */
class RoutingIT {
  /** Runs the code of a test. */
  static class Scripted {
    Runnable script = () -> {};

    @LaneHandler
    void on() {
      script.run();
    }
  }

  @LaneListener(topic = "shop", consumerGroup = "main")
  static class MainListener extends Scripted {}

  @LaneListener(topic = "shop", consumerGroup = "report", dataSource = "report")
  static class ReportListener extends Scripted {}

  @LaneListener(topic = "shop", consumerGroup = "one", transactional = false)
  static class StepOneListener extends Scripted {}

  @LaneListener(topic = "shop", consumerGroup = "managed", transactionManager = "reportManager")
  static class ManagedListener extends Scripted {}

  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  abstract static class TwoDatabases {
    final DataSource main = newDatabase();
    final DataSource report = newDatabase();
    @AutoClose final ConfigurableApplicationContext context = application().run();
    List<Throwable> failures = List.of();

    abstract SpringApplicationBuilder application();

    private static DataSource newDatabase() {
      DataSource database =
          new DriverManagerDataSource(TestApplications.newH2Url() + ";DB_CLOSE_DELAY=-1");
      new JdbcTemplate(database).execute("create table note (content varchar(100))");
      return database;
    }

    static ApplicationContextInitializer<GenericApplicationContext> bean(
        String name, DataSource dataSource, boolean isPrimary) {
      BeanDefinitionCustomizer primary = definition -> definition.setPrimary(isPrimary);
      return context -> context.registerBean(name, DataSource.class, () -> dataSource, primary);
    }

    @BeforeEach
    void deleteNotes() {
      Stream.of(main, report).forEach(each -> new JdbcTemplate(each).execute("delete from note"));
    }

    DeliveryResult deliver(Class<? extends Scripted> listener, Runnable script) {
      context.getBean(listener).script = script;
      TestConsumer consumer =
          TestConsumer.of(
              context.getBean(Lanekeeper.class),
              listener.getAnnotation(LaneListener.class).consumerGroup());
      DeliveryResult result =
          consumer.deliver(TestMessage.event(UUID.randomUUID().toString(), "test", "{}"));
      failures = consumer.failures();
      return result;
    }

    void write(String content) {
      context.getBean(JdbcTemplate.class).update("insert into note values (?)", content);
    }

    static List<String> notes(DataSource database) {
      return new JdbcTemplate(database).queryForList("select content from note", String.class);
    }

    static List<String> inbox(DataSource database) {
      return new JdbcTemplate(database)
          .queryForList("select distinct consumer_group from inbox", String.class);
    }
  }

  /** Both routers read the key that the aspect of {@code @DS} sets. */
  abstract static class Routed extends TwoDatabases {
    Map<String, DataSource> targets() {
      return Map.of("main", main, "report", report, "replica", newReplica());
    }

    private static DataSource newReplica() {
      return new DriverManagerDataSource(TestApplications.newH2Url());
    }

    static void on(String key, Runnable code) {
      DynamicDataSourceContextHolder.push(key);
      try {
        code.run();
      } finally {
        DynamicDataSourceContextHolder.poll();
      }
    }

    void writeWithMyBatis(String content) {
      context.getBean(SqlMapper.class).execute("insert into note values ('" + content + "')");
    }

    void assertSwitchIsRejected(Consumer<String> writer) {
      DeliveryResult result =
          deliver(
              MainListener.class,
              () -> {
                writer.accept("a");
                on("report", () -> writer.accept("b"));
              });

      assertThat(result).isEqualTo(DeliveryResult.PARKED);
      assertThat(failures)
          .singleElement()
          .asString()
          .contains("meant for the data source 'report'", "REQUIRES_NEW");
      assertThat(notes(main)).isEmpty();
      assertThat(notes(report)).isEmpty();
    }

    @Test
    void statementOfJdbcTemplateForAnotherDatabaseRejectsTheMessage() {
      assertSwitchIsRejected(this::write);
    }

    @Test
    void statementOfMyBatisForAnotherDatabaseRejectsTheMessage() {
      assertSwitchIsRejected(this::writeWithMyBatis);
    }

    @Test
    void caughtRefusalStillRejectsTheMessage() {
      assertSwitchIsRejected(content -> {
        try {
          write(content);
        } catch (RejectedMessageException swallowed) {
          assertThat(content).isEqualTo("b");
        }
      });
    }

    @Test
    void handlerThatStaysInItsDatabaseWorks() {
      TransactionTemplate joining = context.getBean(TransactionTemplate.class);
      deliver(
          MainListener.class,
          () -> {
            write("a");
            on("main", () -> joining.executeWithoutResult(_ -> writeWithMyBatis("b")));
            on("replica", () -> write("c"));
            on("report", () -> joining.executeWithoutResult(_ -> {}));
          });

      assertThat(failures).isEmpty();
      assertThat(notes(main)).containsExactly("a", "b", "c");
    }

    @Test
    void rollbackOnlyMarkOfAnInnerTransactionIsKept() {
      deliver(
          MainListener.class,
          () -> {
            write("a");
            context
                .getBean(TransactionTemplate.class)
                .executeWithoutResult(status -> status.setRollbackOnly());
          });

      assertThat(failures).last().asString().contains("rollback-only");
      assertThat(notes(main)).isEmpty();
    }

    @Test
    void newTransactionReachesTheOtherDatabase() {
      TransactionTemplate separate =
          new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
      separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
      deliver(
          MainListener.class,
          () -> {
            on("report", () -> separate.executeWithoutResult(_ -> writeWithMyBatis("b")));
            writeWithMyBatis("a");
          });

      assertThat(notes(main)).containsExactly("a");
      assertThat(notes(report)).containsExactly("b");
    }
  }

  @Nested
  class SpringRouterWithJpa extends Routed {
    @Override
    SpringApplicationBuilder application() {
      AbstractRoutingDataSource router =
          new AbstractRoutingDataSource() {
            @Override
            protected @Nullable Object determineCurrentLookupKey() {
              return DynamicDataSourceContextHolder.peek();
            }
          };
      router.setTargetDataSources(new HashMap<>(targets()));
      router.setDefaultTargetDataSource(main);
      router.afterPropertiesSet();
      return TestApplications.withJpa(MainListener.class)
          .properties("lanekeeper.replica-keys=replica", "lanekeeper.migrate=true")
          .initializers(bean("router", new LazyConnectionDataSourceProxy(router), true));
    }

    private void persist(String content) {
      EntityManager entities =
          SharedEntityManagerCreator.createSharedEntityManager(
              context.getBean(EntityManagerFactory.class));
      entities.persist(new Note(content));
    }

    @Test
    void entityForAnotherDatabaseRejectsTheMessage() {
      assertSwitchIsRejected(this::persist);
    }

    @Test
    void entityForTheOwnDatabaseIsStored() {
      deliver(MainListener.class, () -> persist("a"));

      assertThat(notes(main)).containsExactly("a");
    }
  }

  @Nested
  class DynamicDatasource extends Routed {
    @Override
    SpringApplicationBuilder application() {
      DynamicRoutingDataSource router = new DynamicRoutingDataSource(List.of(this::targets));
      router.setPrimary("main");
      return TestApplications.withoutJpa(
              MainListener.class, ReportListener.class, StepOneListener.class)
          .properties("lanekeeper.replica-keys=replica", "lanekeeper.migrate=true")
          .initializers(bean("router", router, true));
    }

    @Test
    void stepOneMaySwitchTheDatabaseAndLeaveItsKeyBehind() {
      try {
        assertThat(
                deliver(
                    StepOneListener.class,
                    () -> {
                      DynamicDataSourceContextHolder.push("report");
                      write("a");
                    }))
            .isEqualTo(DeliveryResult.APPLIED);
      } finally {
        DynamicDataSourceContextHolder.clear();
      }

      assertThat(notes(report)).containsExactly("a");
      assertThat(inbox(main)).contains("one");
    }

    @Test
    void listenerNamesAKeyOfTheRouter() {
      deliver(
          ReportListener.class,
          () -> {
            write("a");
            on("report", () -> writeWithMyBatis("b"));
          });

      assertThat(notes(report)).containsExactly("a", "b");
      assertThat(inbox(report)).containsExactly("report");
      assertThat(DynamicDataSourceContextHolder.peek()).isNull();
    }

    @Test
    void outboxRefusesADatabaseThatIsNotRelayed() {
      OutboxTemplate outbox = context.getBean(OutboxTemplate.class);
      deliver(ReportListener.class, () -> outbox.send("mail", "ada", "sent", "{}"));

      assertThat(failures).last().asString().contains("the outbox is in the default data source");
    }
  }

  static class Managers {
    @Bean
    @Primary
    PlatformTransactionManager mainManager(DataSource dataSource) {
      return new JdbcTransactionManager(dataSource);
    }

    @Bean
    PlatformTransactionManager reportManager(ConfigurableApplicationContext context) {
      return new JdbcTransactionManager(context.getBean("report", DataSource.class));
    }
  }

  @Nested
  class TwoBeans extends TwoDatabases {
    @Override
    SpringApplicationBuilder application() {
      return TestApplications.withoutJpa(
              Managers.class, ReportListener.class, ManagedListener.class)
          .properties("lanekeeper.migrate=true")
          .initializers(bean("main", main, true), bean("report", report, false));
    }

    @Test
    void workCommitsWithTheInboxInTheNamedDatabase() {
      for (Class<? extends Scripted> listener :
          List.of(ReportListener.class, ManagedListener.class)) {
        deliver(
            listener,
            () -> {
              new JdbcTemplate(report).execute("insert into note values ('failed')");
              throw new RejectedMessageException("planned");
            });
        deliver(listener, () -> new JdbcTemplate(report).execute("insert into note values ('a')"));
      }

      assertThat(notes(report)).containsExactly("a", "a");
      assertThat(inbox(report)).containsExactlyInAnyOrder("report", "managed");
      assertThat(inbox(main)).isEmpty();
    }
  }

  @Test
  void unknownNameStopsTheStart() {
    assertThatThrownBy(() -> TestApplications.withoutJpa(ReportListener.class).run())
        .hasMessageContaining("@LaneListener(dataSource)")
        .hasMessageContaining("Use one of [dataSource]");
  }
}
