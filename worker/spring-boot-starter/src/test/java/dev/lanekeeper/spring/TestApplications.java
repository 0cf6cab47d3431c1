package dev.lanekeeper.spring;

import dev.lanekeeper.testing.MariaDbProcess;
import dev.lanekeeper.testing.PostgresProcess;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.function.SingletonSupplier;

/** Creates applications with auto-configuration, and their databases. Thread-safe. */
public final class TestApplications {
  private static final Supplier<PostgresProcess> POSTGRES =
      SingletonSupplier.of(PostgresProcess::launch);
  private static final Supplier<MariaDbProcess> MARIADB =
      SingletonSupplier.of(() ->
          MariaDbProcess.launch(
              "--innodb-flush-log-at-trx-commit=0", "--innodb-log-file-size=16M"));
  private static final AtomicInteger NUMBER = new AtomicInteger();

  private TestApplications() {}

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Root {}

  /** Returns an application on a new H2 database. */
  public static SpringApplicationBuilder withJpa(Class<?>... beans) {
    return new SpringApplicationBuilder(Root.class)
        .sources(beans)
        .properties("spring.datasource.url=" + newH2Url(), "spring.jpa.hibernate.ddl-auto=none");
  }

  /** Returns an application on a new H2 database, with the JDBC transaction manager. */
  public static SpringApplicationBuilder withoutJpa(Class<?>... beans) {
    return withJpa(beans)
        .properties(
            "spring.autoconfigure.exclude=org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration,"
                + "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration");
  }

  static String newH2Url() {
    return "jdbc:h2:mem:" + newName() + ";MODE=PostgreSQL";
  }

  public static String newPostgresUrl() {
    return POSTGRES.get().create(newName(), "template1");
  }

  static String newMariaDbUrl() {
    return MARIADB.get().url(newName()) + "&createDatabaseIfNotExist=true";
  }

  private static String newName() {
    return "test_" + NUMBER.incrementAndGet();
  }
}
