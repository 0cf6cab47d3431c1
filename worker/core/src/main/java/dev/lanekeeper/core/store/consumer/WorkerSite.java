package dev.lanekeeper.core.store.consumer;

import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.PlainStatements;
import dev.lanekeeper.common.jdbc.SchemaName;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.config.Mode;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Handle;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Where a worker's handlers write, and where its messages come from. Workers compare their sites to
 * notice two environments, such as test and staging, that share Lanekeeper's tables. The database's
 * address is left out: workers that see each other's rows use the same server. Immutable.
 *
 * @param database the handlers' database on MariaDB and MySQL; empty if it has Lanekeeper's tables
 * @param schema the handlers' schema on PostgreSQL; empty if it has Lanekeeper's tables
 * @param proxies the addresses, separated by semicolons; empty in pull mode
 * @param nameServers the addresses, separated by semicolons; empty if there are none
 */
public record WorkerSite(
    String database, String schema, String proxies, String nameServers, String namespace) {

  /** Determines the site of this process. */
  public static WorkerSite of(
      SqlDatabase database, BrokerConnection broker, Mode mode, Optional<NameServers> nameServers) {
    String place = database.schema().map(own -> placeOfHandlers(database, own)).orElse("");
    boolean isDatabase = database.product() == DatabaseProduct.MARIADB;
    return new WorkerSite(
        isDatabase ? place : "",
        isDatabase ? "" : place,
        mode.usesProxy() ? broker.endpoints().toString() : "",
        nameServers.map(servers -> servers.endpoints().toString()).orElse(""),
        broker.clientConfiguration().getNamespace());
  }

  private static String placeOfHandlers(SqlDatabase database, SchemaName own) {
    String query =
        database.product() == DatabaseProduct.MARIADB
            ? "select coalesce(database(), '')"
            : "select coalesce(current_schema(), '')";
    // Jdbi would replace current_schema with the schema of Lanekeeper's tables.
    try (Handle handle = database.reading().open()) {
      String place = PlainStatements.query(handle.getConnection(), query);
      return place.equalsIgnoreCase(own.name()) ? "" : place;
    } catch (SQLException failure) {
      throw new ConnectionException(failure);
    }
  }

  /**
   * Returns whether the handlers certainly write to different databases. A worker that connects to
   * Lanekeeper's own database proves nothing, because its listeners may use another pool.
   */
  public boolean hasOtherDatabaseThan(WorkerSite other) {
    return !database.isEmpty()
        && !other.database.isEmpty()
        && !database.equalsIgnoreCase(other.database);
  }

  /**
   * Describes how another worker's site differs from this one. Other addresses may still lead to
   * the same cluster.
   */
  public List<String> differencesOf(WorkerSite other) {
    List<String> differences = new ArrayList<>();
    addIfDifferent(differences, "application database", other.database, database);
    addIfDifferent(differences, "application schema", other.schema, schema);
    addIfDifferent(differences, "namespace", other.namespace, namespace);
    if (!nameServers.isEmpty() && !other.nameServers.isEmpty()) {
      if (areDisjoint(nameServers, other.nameServers)) {
        addIfDifferent(differences, "NameServer", other.nameServers, nameServers);
      }
    } else if (!proxies.isEmpty()
        && !other.proxies.isEmpty()
        && areDisjoint(proxies, other.proxies)) {
      addIfDifferent(differences, "proxy", other.proxies, proxies);
    }
    return differences;
  }

  private static void addIfDifferent(
      List<String> differences, String subject, String other, String own) {
    if (!other.equalsIgnoreCase(own)) {
      differences.add(subject + " \"" + other + "\" instead of \"" + own + "\"");
    }
  }

  private static boolean areDisjoint(String addresses, String others) {
    return Collections.disjoint(List.of(addresses.split(";", -1)), List.of(others.split(";", -1)));
  }

  ObjectNode toJson() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("database", database)
        .put("schema", schema)
        .put("proxies", proxies)
        .put("name_servers", nameServers)
        .put("namespace", namespace);
  }

  static WorkerSite fromJson(JsonNode json) {
    return new WorkerSite(
        json.path("database").asString(""),
        json.path("schema").asString(""),
        json.path("proxies").asString(""),
        json.path("name_servers").asString(""),
        json.path("namespace").asString(""));
  }
}
