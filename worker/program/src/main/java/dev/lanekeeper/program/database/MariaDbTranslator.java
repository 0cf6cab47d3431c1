package dev.lanekeeper.program.database;

import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.config.ConfigRegistry;
import org.jdbi.v3.core.statement.DefinedAttributeTemplateEngine;
import org.jdbi.v3.core.statement.SqlStatements;
import org.jdbi.v3.core.statement.StatementContext;
import org.jdbi.v3.core.statement.TemplateEngine;

/**
 * Translates Lanekeeper's statements, which are written for PostgreSQL and H2, to the syntax of
 * MariaDB and MySQL. Handlers' statements are not translated. Jdbi caches each translation.
 * Immutable.
 */
final class MariaDbTranslator implements TemplateEngine.Parsing {
  private static final TemplateEngine.Parsing DEFAULT_ENGINE = new DefinedAttributeTemplateEngine();

  /** Matches the position before an unqualified table name. */
  private static final Pattern TABLE =
      Pattern.compile("\\b((?:from|join|into|(?<!for |key )update)\\s+)(?=[a-z_]+\\b(?!\\.))");

  /** The driver's types are enough; a cast would change the value. */
  private static final Pattern CAST =
      Pattern.compile(
          "\\bcast\\((:\\w+) as (?:varchar|integer|double precision|timestamp with time zone)\\)");

  private static final Pattern SECONDS = Pattern.compile("(:?\\w+) \\* interval '1' second");

  /** Without an explicit precision, {@code current_timestamp} has no fractional seconds. */
  private static final Pattern NOW = Pattern.compile("\\bcurrent_timestamp\\b(?!\\()");

  private static final Pattern FETCH_FIRST = Pattern.compile("\\bfetch first (\\S+) rows? only\\b");

  private static final Pattern OFFSET = Pattern.compile("\\boffset ([:\\w]+) rows limit ([:\\w]+)");

  /** Null comes first anyway. */
  private static final Pattern NULLS_FIRST = Pattern.compile(" nulls first\\b");

  /** Unlike {@code insert ignore}, this hides no other error. */
  private static final Pattern IF_ABSENT =
      Pattern.compile(
          "\\binsert into (\\w+)(\\s*\\(\\s*)(\\w+)\\b(.*?)\\bon conflict do nothing\\b",
          Pattern.DOTALL);

  /**
   * These subqueries should run per row of an index scan. Without a hint, MySQL reads and sorts all
   * rows first. MariaDB treats the hint as a comment.
   */
  private static final Pattern NOT_EXISTS = Pattern.compile("\\bnot exists \\(select\\b");

  private static final Pattern CURRENT_SCHEMA = Pattern.compile("\\bcurrent_schema\\b");

  /** The quoted schema followed by a dot, escaped as a regex replacement. */
  private final Optional<String> schema;

  /** An SQL expression for the schema's name, escaped as a regex replacement. */
  private final String schemaName;

  /**
   * @param schema the database with Lanekeeper's tables; empty for that of the connection
   */
  MariaDbTranslator(Optional<String> schema) {
    this.schema =
        schema.map(name -> Matcher.quoteReplacement('`' + name.replace("`", "``") + "`."));
    this.schemaName =
        schema
            .map(name -> Matcher.quoteReplacement("'" + name.replace("'", "''") + "'"))
            .orElse("database()");
  }

  @Override
  public Optional<Function<StatementContext, String>> parse(String sql, ConfigRegistry config) {
    return DEFAULT_ENGINE.parse(translate(sql), config);
  }

  String translate(String sql) {
    String translated =
        IF_ABSENT
            .matcher(sql)
            .replaceAll("insert into $1$2$3$4on duplicate key update $1.$3 = $1.$3");
    translated = CAST.matcher(translated).replaceAll("$1");
    translated = SECONDS.matcher(translated).replaceAll("interval $1 second");
    translated = NOW.matcher(translated).replaceAll("current_timestamp(6)");
    translated = FETCH_FIRST.matcher(translated).replaceAll("limit $1");
    translated = OFFSET.matcher(translated).replaceAll("limit $2 offset $1");
    translated = NULLS_FIRST.matcher(translated).replaceAll("");
    translated =
        NOT_EXISTS.matcher(translated).replaceAll("not exists (select /*+ no_semijoin() */");
    if (schema.isPresent()) {
      translated = TABLE.matcher(translated).replaceAll("$1" + schema.get());
    }
    return CURRENT_SCHEMA.matcher(translated).replaceAll(schemaName);
  }

  static boolean isUsedBy(Handle handle) {
    return handle.getConfig(SqlStatements.class).getTemplateEngine() instanceof MariaDbTranslator;
  }

  /**
   * Runs a handler's work with translation turned off.
   *
   * @param handle a handle with an open transaction
   */
  static <T, X extends Exception> T untranslated(Handle handle, SearchPath.Work<T, X> work)
      throws X {
    SqlStatements statements = handle.getConfig(SqlStatements.class);
    TemplateEngine before = statements.getTemplateEngine();
    statements.setTemplateEngine(DEFAULT_ENGINE);
    try {
      return work.run();
    } finally {
      statements.setTemplateEngine(before);
    }
  }
}
