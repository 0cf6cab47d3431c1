package com.example.mirror;

import static java.util.Collections.nCopies;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.RejectedMessageException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jdbi.v3.core.Handle;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Keeps a copy of the table {@code stock} from Canal or Debezium messages. It writes values, not
 * differences, so the copy converges if changes are repeated or stale ones are left out.
 * Thread-safe.
 */
public final class MirrorHandler implements BatchHandler {
  private static final String SOURCE_TABLE = "stock";

  /** Debezium sends this text in place of a long value that an update has not changed. */
  private static final String UNAVAILABLE = "__debezium_unavailable_value";

  private record Row(Integer quantity, String note) {}

  /** The last state of each row that a batch changes. Sorted ids lock rows in a fixed order. */
  private static final class Changes {
    final Map<Long, Row> saved = new TreeMap<>();
    final Map<Long, Integer> quantitiesOnly = new TreeMap<>();
    final Set<Long> deleted = new TreeSet<>();
  }

  /** Writes any number of whole rows with one delete and one upsert. */
  @Override
  public void handleBatch(List<Message> messages, Handle handle) throws SQLException {
    Changes changes = new Changes();
    messages.forEach(message -> collect(message, changes));
    if (!changes.deleted.isEmpty()) {
      handle
          .createUpdate("delete from stock_copy where id in (<ids>)")
          .bindList("ids", changes.deleted)
          .execute();
    }
    if (!changes.saved.isEmpty()) {
      List<Object> values = new ArrayList<>();
      changes.saved.forEach(
          (id, row) -> Collections.addAll(values, id, row.quantity(), row.note()));
      handle.execute(upsert(handle, changes.saved.size()), values.toArray());
    }
    changes.quantitiesOnly.forEach((id, quantity) -> {
      if (handle.execute("update stock_copy set qty = ? where id = ?", quantity, id) == 0) {
        throw unsupported("a new row whose note Debezium has left out");
      }
    });
  }

  private static String upsert(Handle handle, int count) throws SQLException {
    String rows =
        "stock_copy (id, qty, note) values " + String.join(", ", nCopies(count, "(?, ?, ?)"));
    return switch (handle.getConnection().getMetaData().getDatabaseProductName()) {
      case "H2" -> "merge into " + rows;
      case "PostgreSQL" ->
          "insert into "
              + rows
              + " on conflict (id) do update set qty = excluded.qty, note = excluded.note";
      default ->
          "insert into " + rows + " on duplicate key update qty = values(qty), note = values(note)";
    };
  }

  private static void collect(Message message, Changes changes) {
    try {
      JsonNode json = JsonMapper.shared().readTree(message.body());
      if (json.has("isDdl")) {
        applyCanal(json, changes);
      } else if (!json.isNull()) { // Canal sends null to queues for which it has no change.
        applyDebezium(json.has("payload") ? json.get("payload") : json, changes);
      }
    } catch (JacksonException invalid) {
      throw new RejectedMessageException(
          "not a valid change: " + invalid.getOriginalMessage(), invalid);
    }
  }

  /** Applies all rows of a message. They commit together. */
  private static void applyCanal(JsonNode change, Changes changes) {
    if (!change.required("table").asString().equals(SOURCE_TABLE)) {
      return;
    }
    String type = change.required("type").asString();
    JsonNode rows = change.path("data");
    switch (type) {
      case "INSERT", "UPDATE" -> {
        for (int i = 0; i < rows.size(); i++) {
          if (change.path("old").path(i).has("id")) {
            // Changes of the old key may still wait in another queue, and would bring its row back.
            throw unsupported("a changed primary key");
          }
          save(rows.get(i), changes);
        }
      }
      case "DELETE" -> rows.forEach(row -> delete(row, changes));
      default -> throw unsupported(type);
    }
  }

  private static void applyDebezium(JsonNode change, Changes changes) {
    if (!change.requiredAt("/source/table").asString().equals(SOURCE_TABLE)) {
      return;
    }
    String operation = change.required("op").asString();
    switch (operation) {
      case "r", "c", "u" -> save(change.required("after"), changes);
      case "d" -> delete(change.required("before"), changes);
      default -> throw unsupported(operation);
    }
  }

  private static void save(JsonNode row, Changes changes) {
    long id = row.required("id").asLong();
    Integer quantity = row.required("qty").isNull() ? null : row.get("qty").asInt();
    String note = row.hasNonNull("note") ? row.get("note").asString() : null;
    if (!UNAVAILABLE.equals(note)) {
      changes.deleted.remove(id);
      changes.quantitiesOnly.remove(id);
      changes.saved.put(id, new Row(quantity, note));
    } else {
      changes.quantitiesOnly.put(id, quantity); // Runs after the delete and the upsert.
    }
  }

  private static void delete(JsonNode row, Changes changes) {
    long id = row.required("id").asLong();
    changes.saved.remove(id);
    changes.quantitiesOnly.remove(id);
    changes.deleted.add(id);
  }

  /**
   * Returns the rejection for an unsupported operation, such as a truncate. A change of the whole
   * table is not ordered relative to the row changes in other message groups, so an operator must
   * decide how to apply it.
   */
  private static RejectedMessageException unsupported(String operation) {
    return new RejectedMessageException(
        "cannot mirror " + operation + ": change stock_copy by hand, then skip this message");
  }
}
