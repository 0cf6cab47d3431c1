package dev.lanekeeper.program.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramException;
import java.util.Locale;

/** The name of a schema in PostgreSQL, with the case and the characters that it was given. */
public record SchemaName(String name) {
  /** PostgreSQL shortens longer names without an error. */
  private static final int MAX_BYTES = 63;

  /**
   * Validates the name.
   *
   * @throws ProgramException if PostgreSQL does not allow it
   */
  public SchemaName {
    if (name.isBlank() || name.startsWith("pg_") || name.getBytes(UTF_8).length > MAX_BYTES) {
      throw new ProgramException(
          ExitCode.USAGE,
          String.format(
              Locale.ROOT,
              "--schema \"%s\" cannot be the name of a schema: PostgreSQL allows 1 to %d bytes,"
                  + " and reserves names that start with pg_",
              name,
              MAX_BYTES));
    }
  }

  /** The name as an identifier in SQL. */
  String identifier() {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  @Override
  public String toString() {
    return name;
  }
}
