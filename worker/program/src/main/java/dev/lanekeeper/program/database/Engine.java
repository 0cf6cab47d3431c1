package dev.lanekeeper.program.database;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The databases that are supported. */
public enum Engine {
  H2(new H2Connector(), "common", "h2"),
  POSTGRESQL(new PostgresConnector(), "common", "postgresql"),
  /** MariaDB and MySQL. They lack the column types that the {@code common} migrations use. */
  MARIADB(new MariaDbConnector(), "mariadb");

  private final Connector connector;
  private final List<String> migrations;

  Engine(Connector connector, String... folders) {
    this.connector = connector;
    this.migrations = Arrays.stream(folders).map(folder -> "classpath:sql/" + folder).toList();
  }

  /** The engine that a JDBC URL is for. */
  public static Optional<Engine> ofUrl(String url) {
    for (Engine engine : values()) {
      if (engine.connector.accepts(url)) {
        return Optional.of(engine);
      }
    }
    return Optional.empty();
  }

  /** Returns the class path locations of this engine's migrations. */
  public List<String> migrations() {
    return migrations;
  }

  Connector connector() {
    return connector;
  }
}
