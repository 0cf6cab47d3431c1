package dev.lanekeeper.spring.autoconfigure;

import static java.util.Objects.requireNonNull;

import apache.rocketmq.v2.Resource;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;

/**
 * Finds the beans that the engine needs, and throws a {@link SetupException} for unsafe set-ups.
 * Stateless.
 */
final class SetupChecks {
  static final boolean HAS_JPA =
      Stream.of(
              "org.springframework.orm.jpa.EntityManagerFactoryInfo",
              "jakarta.persistence.EntityManagerFactory")
          .allMatch(name -> ClassUtils.isPresent(name, SetupChecks.class.getClassLoader()));

  private SetupChecks() {}

  /**
   * Returns the data source without Spring's transaction-aware proxy, because the engine's own
   * statements must not join a transaction.
   */
  static DataSource dataSource(ApplicationContext context) {
    return unwrap(unique(context, DataSource.class));
  }

  static DataSource unwrap(DataSource dataSource) {
    return dataSource instanceof TransactionAwareDataSourceProxy proxy
        ? requireNonNull(proxy.getTargetDataSource())
        : dataSource;
  }

  static <T> T unique(ApplicationContext context, Class<T> type) {
    T bean = context.getBeanProvider(type).getIfUnique();
    if (bean == null) {
      throw new SetupException(
          "Lanekeeper needs one "
              + type.getSimpleName()
              + " bean, but found "
              + List.of(context.getBeanNamesForType(type))
              + ".",
          "Define the one that your listeners use, and mark it @Primary.");
    }
    return bean;
  }

  /**
   * Begins a transaction, and verifies that the data source takes part in it, as does each JPA
   * entity manager factory that uses the data source.
   */
  static void checkTransactions(
      ApplicationContext context, PlatformTransactionManager manager, DataSource dataSource) {
    String name = manager.getClass().getSimpleName();
    new TransactionTemplate(manager, SpringTransaction.definition())
        .executeWithoutResult(_ -> {
          if (!TransactionSynchronizationManager.hasResource(dataSource)
              || !TransactionSynchronizationManager.isSynchronizationActive()) {
            throw new SetupException(
                "The "
                    + name
                    + " does not manage "
                    + (dataSource.equals(dataSource(context))
                        ? "the primary DataSource"
                        : "the DataSource that a listener names")
                    + ", so a listener's work would not commit together with the inbox.",
                "Define a JdbcTransactionManager or JpaTransactionManager for that DataSource, with transaction synchronization. Mark it @Primary, or name it with @LaneListener(transactionManager).");
          }
          if (HAS_JPA && Jpa.isOutsideTransaction(context, dataSource)) {
            throw new SetupException(
                "The application uses JPA, but the "
                    + name
                    + " does not manage its entities, so their changes could be lost.",
                "Make a JpaTransactionManager @Primary. It covers MyBatis and JdbcTemplate too.");
          }
        });
  }

  /**
   * Verifies that the rocketmq-proto jar does not precede the RocketMQ client on the class path.
   * The client needs its own shaded versions of the same classes.
   */
  static void checkClassPath() {
    if (Resource.class.getSuperclass().getName().startsWith("com.google.protobuf.")) {
      throw new SetupException(
          "rocketmq-proto hides classes of rocketmq-client-java, which Lanekeeper uses.",
          "Declare lanekeeper-spring-boot-starter before rocketmq-spring-boot-starter, or exclude org.apache.rocketmq:rocketmq-proto.");
    }
  }

  /** The checks that use JPA types. This class is loaded only if JPA is on the class path. */
  private static final class Jpa {
    static boolean isOutsideTransaction(ApplicationContext context, DataSource dataSource) {
      return context.getBeanProvider(EntityManagerFactory.class).stream()
          .filter(factory ->
              factory instanceof EntityManagerFactoryInfo info
                  && info.getDataSource() != null
                  && dataSource.equals(unwrap(info.getDataSource())))
          .anyMatch(factory -> !TransactionSynchronizationManager.hasResource(factory));
    }
  }
}
