package dev.lanekeeper.spring.autoconfigure;

import java.io.IOException;
import java.lang.reflect.Type;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A mapper of either version of Jackson. Implementations are thread-safe. */
interface PayloadMapper {
  /** The versions of Jackson. Each ignores the annotations in the other's packages. */
  enum Version {
    JACKSON_2("com.fasterxml.jackson.databind."),
    JACKSON_3("tools.jackson.");

    private final String prefix;

    Version(String prefix) {
      this.prefix = prefix;
    }

    boolean owns(Class<?> type) {
      return type.getName().startsWith(prefix);
    }
  }

  Version version();

  /** Returns where the mapper comes from, for the log. */
  String description();

  @Nullable Object read(byte[] body, Type type) throws IOException;

  byte[] write(Object payload) throws IOException;

  /** Returns the names under which the mapper reads the properties of a class. */
  Stream<String> propertyNames(Class<?> type);

  boolean failsOnUnknownProperties();

  DateSettings dates();

  /** Returns a copy of the mapper with other settings for dates. */
  PayloadMapper with(DateSettings dates, String description);
}
