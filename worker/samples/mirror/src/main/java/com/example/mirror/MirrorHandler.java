package com.example.mirror;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.RejectedMessageException;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Keeps a copy of the table {@code stock} from Canal or Debezium messages. It always writes whole
 * rows, so the copy converges if changes are repeated or stale ones are left out. Thread-safe.
 */
public final class MirrorHandler implements MessageHandler {
  private static final String SOURCE_TABLE = "stock";

  @Override
  public Optional<String> handle(Message message, Handle handle) {
    try {
      JsonNode json = JsonMapper.shared().readTree(message.body());
      if (json.isNull()) {
        return Optional.empty(); // Canal sends this body to queues for which it has no change.
      }
      if (json.has("isDdl")) {
        applyCanal(json, handle);
      } else {
        applyDebezium(json.has("payload") ? json.get("payload") : json, handle);
      }
    } catch (JacksonException invalid) {
      throw new RejectedMessageException(
          "not a valid change: " + invalid.getOriginalMessage(), invalid);
    }
    return Optional.empty();
  }

  /** Applies all rows of a message. They commit together. */
  private static void applyCanal(JsonNode change, Handle handle) {
    if (!change.required("table").asString().equals(SOURCE_TABLE)) {
      return;
    }
    String type = change.required("type").asString();
    JsonNode rows = change.path("data");
    switch (type) {
      case "INSERT", "UPDATE" -> {
        for (int i = 0; i < rows.size(); i++) {
          JsonNode oldValues = change.path("old").path(i);
          if (oldValues.has("id")) {
            delete(oldValues, handle); // The update changed the row's primary key.
          }
          save(rows.get(i), handle);
        }
      }
      case "DELETE" -> rows.forEach(row -> delete(row, handle));
      default -> throw unsupported(type);
    }
  }

  private static void applyDebezium(JsonNode change, Handle handle) {
    if (!change.requiredAt("/source/table").asString().equals(SOURCE_TABLE)) {
      return;
    }
    String operation = change.required("op").asString();
    switch (operation) {
      case "r", "c", "u" -> save(change.required("after"), handle);
      case "d" -> delete(change.required("before"), handle);
      default -> throw unsupported(operation);
    }
  }

  private static void save(JsonNode row, Handle handle) {
    long id = row.required("id").asLong();
    Integer quantity = row.required("qty").isNull() ? null : row.get("qty").asInt();
    if (handle.execute("update stock_copy set qty = ? where id = ?", quantity, id) == 0) {
      handle.execute("insert into stock_copy (id, qty) values (?, ?)", id, quantity);
    }
  }

  private static void delete(JsonNode row, Handle handle) {
    handle.execute("delete from stock_copy where id = ?", row.required("id").asLong());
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
