package dev.lanekeeper.common.jdbc;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jdbi.v3.core.config.ConfigRegistry;
import org.jdbi.v3.core.statement.DefinedAttributeTemplateEngine;
import org.jdbi.v3.core.statement.StatementContext;
import org.jdbi.v3.core.statement.TemplateEngine;

/**
 * Adapts Lanekeeper's statements to the schema and the syntax of a database. Jdbi caches each
 * translated statement. {@link ApplicationSql} turns the translation off for handlers. Immutable.
 */
final class StatementTranslator implements TemplateEngine.Parsing {
  static final TemplateEngine.Parsing JDBI_DEFAULT = new DefinedAttributeTemplateEngine();

  private static final Pattern TEMPLATE_SYNTAX = Pattern.compile("<\\w|\\\\");

  /** Statements can name an index for MariaDB and MySQL. The other databases take no hints. */
  private static final Pattern INDEX_HINT = Pattern.compile(" force index \\(\\w+\\)");

  private final boolean keepsHints;
  private final UnaryOperator<String> syntax;
  private final Optional<TableQualifier> qualifier;

  StatementTranslator(DatabaseProduct product, Optional<SchemaName> schema) {
    this(
        product,
        schema,
        product == DatabaseProduct.MARIADB
            ? MariaDbTranslator::translate
            : UnaryOperator.identity());
  }

  StatementTranslator(
      DatabaseProduct product, Optional<SchemaName> schema, UnaryOperator<String> syntax) {
    this.keepsHints = product == DatabaseProduct.MARIADB;
    this.syntax = syntax;
    this.qualifier = schema.map(name -> new TableQualifier(product, name));
  }

  @Override
  public Optional<Function<StatementContext, String>> parse(String sql, ConfigRegistry config) {
    String translated = translate(sql);
    // Bypass Jdbi's default template engine if the SQL has no template syntax. That engine would
    // copy even a constant string on each execution.
    return TEMPLATE_SYNTAX.matcher(sql).find()
        ? JDBI_DEFAULT.parse(translated, config)
        : Optional.of(_ -> translated);
  }

  String translate(String sql) {
    String qualified = qualifier.map(tables -> tables.qualify(sql)).orElse(sql);
    return syntax.apply(keepsHints ? qualified : INDEX_HINT.matcher(qualified).replaceAll(""));
  }
}
