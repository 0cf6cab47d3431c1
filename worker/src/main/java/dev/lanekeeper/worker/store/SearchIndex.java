package dev.lanekeeper.worker.store;

import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Handle;

/**
 * The optional indexes of the inbox, named like their columns. No migration creates them, because
 * each adds a write to every message (worker/docs/console.md).
 */
public enum SearchIndex {
  EVENT_ID("event_id = :text"),
  MESSAGE_ID("message_id = :text"),
  MESSAGE_KEYS("message_keys >= :text and message_keys < :after_text");

  private final String condition;

  SearchIndex(String condition) {
    this.condition = condition;
  }

  String condition() {
    return condition;
  }

  /**
   * Returns the optional indexes that exist in the database, recognized by column rather than by
   * name.
   */
  public static Set<SearchIndex> presentIn(Handle handle) {
    try {
      Collection<String> columns = leadingColumns(handle);
      return Arrays.stream(values())
          .filter(index -> columns.contains(index.name()))
          .collect(Collectors.toUnmodifiableSet());
    } catch (SQLException failure) {
      throw new ConnectionException(failure);
    }
  }

  /** Returns the first column of each index, not counting the consumer group. */
  private static Collection<String> leadingColumns(Handle handle) throws SQLException {
    DatabaseMetaData metaData = handle.getConnection().getMetaData();
    String schema = handle.createQuery("select current_schema").mapTo(String.class).one();
    String catalog = metaData.supportsSchemasInTableDefinitions() ? null : schema;
    String table = metaData.storesUpperCaseIdentifiers() ? "INBOX" : "inbox";
    Map<String, String> byIndex = new HashMap<>();
    try (ResultSet rows = metaData.getIndexInfo(catalog, schema, table, false, true)) {
      while (rows.next()) {
        String column = String.valueOf(rows.getString("COLUMN_NAME")).toUpperCase(Locale.ROOT);
        if (!column.equals("CONSUMER_GROUP")) {
          byIndex.putIfAbsent(rows.getString("INDEX_NAME"), column);
        }
      }
    }
    return byIndex.values();
  }
}
