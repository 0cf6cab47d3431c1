package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.store.sql.Dialect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;

/**
 * Warns about servers that use the protocol of a supported database, but are other products, and
 * about settings with which some messages cannot be processed.
 */
record ServerCheck(SqlDatabase database) implements Check {
  /** PolarDB for MySQL reports MySQL's version, and differs only in its variables. */
  private static final String POLARDB_VARIABLE = "show variables like 'polardb_version'";

  @Override
  public String name() {
    return "server";
  }

  @Override
  public List<Finding> examine() {
    try {
      return database.isEmbedded() ? List.of() : database.reading().withHandle(this::examine);
    } catch (JdbiException refused) {
      // An exception would stop the start, although no guarantee depends on these statements.
      return List.of(Finding.notChecked(name(), ErrorText.brief(refused)));
    }
  }

  private List<Finding> examine(Handle handle) {
    List<Finding> findings = new ArrayList<>(examineProduct(handle));
    Dialect.of(database.product())
        .compatibilityProblems(handle)
        .forEach(problem -> findings.add(Finding.warning(name(), problem)));
    return findings;
  }

  private List<Finding> examineProduct(Handle handle) {
    String version = handle.select("select version()").mapTo(String.class).one();
    boolean hasPolarDbVariable =
        database.product() == DatabaseProduct.MARIADB
            && handle.select(POLARDB_VARIABLE).mapToMap().findFirst().isPresent();
    return untestedProduct(version, hasPolarDbVariable).stream()
        .map(product ->
            warning(
                "the server is " + product + " (" + version + "), which is not tested",
                "applying messages once and in order depends on row locks, isolation and error"
                    + " codes, which may differ there",
                "use PostgreSQL, MariaDB or MySQL, or test crashes and concurrent workers on"
                    + " this server yourself"))
        .toList();
  }

  /** Returns the product that a result of {@code version()} belongs to, unless it is supported. */
  static Optional<String> untestedProduct(String version, boolean hasPolarDbVariable) {
    if (version.contains("TiDB")) {
      return Optional.of("TiDB");
    }
    if (version.contains("OceanBase")) {
      return Optional.of("OceanBase");
    }
    if (version.matches(".*-(TDDL|PXC|X-Cluster)-.*")) {
      return Optional.of("PolarDB-X");
    }
    return hasPolarDbVariable || version.contains("PolarDB")
        ? Optional.of("PolarDB")
        : Optional.empty();
  }
}
