package dev.lanekeeper.common.jdbc;

import java.lang.reflect.Type;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.config.ConfigRegistry;
import org.jdbi.v3.core.mapper.ColumnMapper;
import org.jdbi.v3.core.mapper.reflect.ConstructorMapper;
import org.jdbi.v3.core.result.ResultIterable;
import org.jdbi.v3.core.statement.Query;

/**
 * Maps rows to records whose components are named like the columns. The mappers are registered for
 * one statement only, because handlers share the Jdbi instance. Stateless.
 */
public final class Rows {
  private Rows() {}

  /** Maps each row to a record, or its first column to another type. */
  public static <T> ResultIterable<T> of(Query query, Class<T> type) {
    query.registerColumnMapper(Rows::columnMapper);
    return type.isRecord() ? query.map(ConstructorMapper.of(type)) : query.mapTo(type);
  }

  /**
   * Runs a query about a consumer group. A parameter whose value is a collection is a list, as in
   * {@code in (<name>)}.
   */
  public static <T> List<T> list(
      Jdbi jdbi, String consumerGroup, Class<T> type, String sql, Map<String, ?> parameters) {
    try (Handle handle = jdbi.open()) {
      return list(handle, consumerGroup, type, sql, parameters);
    }
  }

  /** Runs a query about a consumer group on an open handle. */
  public static <T> List<T> list(
      Handle handle, String consumerGroup, Class<T> type, String sql, Map<String, ?> parameters) {
    Query query = handle.createQuery(sql).bind("consumer_group", consumerGroup);
    parameters.forEach((name, value) -> {
      if (value instanceof Collection<?> values) {
        query.bindList(name, values);
      } else {
        query.bindByType(name, value, value.getClass());
      }
    });
    return of(query, type).list();
  }

  /**
   * Reads times as timestamps, which are in UTC on every database, and constants by their labels.
   */
  private static Optional<ColumnMapper<?>> columnMapper(Type type, ConfigRegistry config) {
    if (type == Instant.class) {
      return Optional.of((row, column, _) ->
          Optional.ofNullable(row.getTimestamp(column)).map(Timestamp::toInstant).orElse(null));
    }
    return type instanceof Class<?> constants && constants.isEnum()
        ? Optional.of((row, column, _) ->
            Optional.ofNullable(row.getString(column))
                .map(label -> constant(constants, label))
                .orElse(null))
        : Optional.empty();
  }

  private static Object constant(Class<?> type, String label) {
    return Stream.of(type.getEnumConstants())
        .filter(constant -> ((Enum<?>) constant).name().equalsIgnoreCase(label.replace('-', '_')))
        .findFirst()
        .orElseThrow(
            () -> new IllegalStateException("unknown " + type.getSimpleName() + ": " + label));
  }
}
