package dev.lanekeeper.common.jdbc;

import java.lang.reflect.Type;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jdbi.v3.core.argument.Argument;
import org.jdbi.v3.core.argument.ArgumentFactory;
import org.jdbi.v3.core.config.ConfigRegistry;

/**
 * Binds {@code OffsetDateTime} and {@code ZonedDateTime} values as SQL timestamps. Jdbi would bind
 * them as a type that neither MariaDB nor MySQL has, and that MySQL's own driver refuses. Stateless
 * and thread-safe.
 */
final class TimeArguments implements ArgumentFactory.Preparable {
  private static final Map<Type, Function<Object, Instant>> INSTANTS =
      Map.of(
          OffsetDateTime.class, time -> ((OffsetDateTime) time).toInstant(),
          ZonedDateTime.class, time -> ((ZonedDateTime) time).toInstant());

  @Override
  public Optional<Function<Object, Argument>> prepare(Type type, ConfigRegistry config) {
    return Optional.ofNullable(INSTANTS.get(type)).map(TimeArguments::binder);
  }

  private static Function<Object, Argument> binder(Function<Object, Instant> instant) {
    return time ->
        (position, statement, _) ->
            statement.setTimestamp(
                position, time == null ? null : Timestamp.from(instant.apply(time)));
  }
}
