package dev.lanekeeper.common.jdbc;

import java.util.regex.Pattern;

/**
 * Translates Lanekeeper's statements, which are written for PostgreSQL and H2, to the syntax of
 * MariaDB and MySQL. Stateless.
 */
final class MariaDbTranslator {
  /**
   * Matches casts of parameters. They are removed, because the driver's parameter types suffice and
   * a cast would change the value.
   */
  private static final Pattern CAST =
      Pattern.compile(
          "\\bcast\\((:\\w+) as (?:varchar|integer|double precision|timestamp with time zone)\\)");

  private static final Pattern SECONDS = Pattern.compile("(:?\\w+) \\* interval '1' second");

  /**
   * Matches {@code current_timestamp}. It is replaced, because MariaDB and MySQL return it in the
   * session's time zone and without fractional seconds.
   */
  private static final Pattern NOW = Pattern.compile("\\bcurrent_timestamp\\b(?!\\()");

  private static final Pattern FETCH_FIRST = Pattern.compile("\\bfetch first (\\S+) rows? only\\b");

  private static final Pattern OFFSET = Pattern.compile("\\boffset ([:\\w]+) rows limit ([:\\w]+)");

  /**
   * Matches {@code nulls first}. It is removed, because MariaDB and MySQL sort nulls first by
   * default.
   */
  private static final Pattern NULLS_FIRST = Pattern.compile(" nulls first\\b");

  /**
   * Matches an insert with {@code on conflict do nothing}. It is translated to {@code on duplicate
   * key update}, because {@code insert ignore} would also suppress errors other than duplicate
   * keys.
   */
  private static final Pattern IF_ABSENT =
      Pattern.compile(
          "\\binsert into ((?:(?:`[^`]*`)+\\.)?\\w+)(\\s*\\(\\s*)(\\w+)\\b(.*?)\\bon conflict do nothing\\b",
          Pattern.DOTALL);

  /**
   * Matches {@code not exists} subqueries. They get an optimizer hint, so that MySQL evaluates them
   * for each row of an index scan instead of reading and sorting all rows first. MariaDB treats the
   * hint as a comment.
   */
  private static final Pattern NOT_EXISTS = Pattern.compile("\\bnot exists \\(select\\b");

  private static final Pattern CURRENT_SCHEMA = Pattern.compile("\\bcurrent_schema\\b");

  private MariaDbTranslator() {}

  static String translate(String sql) {
    String translated =
        IF_ABSENT
            .matcher(sql)
            .replaceAll("insert into $1$2$3$4on duplicate key update $1.$3 = $1.$3");
    translated = CAST.matcher(translated).replaceAll("$1");
    translated = SECONDS.matcher(translated).replaceAll("interval $1 second");
    translated = NOW.matcher(translated).replaceAll("utc_timestamp(6)");
    translated = FETCH_FIRST.matcher(translated).replaceAll("limit $1");
    translated = OFFSET.matcher(translated).replaceAll("limit $2 offset $1");
    translated = NULLS_FIRST.matcher(translated).replaceAll("");
    translated =
        NOT_EXISTS.matcher(translated).replaceAll("not exists (select /*+ no_semijoin() */");
    return CURRENT_SCHEMA.matcher(translated).replaceAll("database()");
  }
}
