package dev.lanekeeper.common.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds the schema to the names of Lanekeeper's tables and its function, so that statements do not
 * depend on the session's search path. {@code current_schema} is replaced with the name of that
 * schema. Immutable.
 *
 * <p>A name is treated as a table name only after a keyword such as {@code from} or {@code join},
 * because {@code message_group} is the name of both a table and a column. Statements must therefore
 * join with {@code join}, not with a comma.
 */
final class TableQualifier {
  /**
   * The resource that lists Lanekeeper's tables. It is generated from the migrations by {@code
   * SchemaPartsIT}.
   */
  private static final String TABLE_LIST = "tables.txt";

  private static final Pattern TOKEN =
      Pattern.compile(
          """
          '[^']*' | --.* | \\b(?:distinct\\s+from|key\\s+update)\\b
          | \\b(?<keyword>from|join|straight_join|into|update|using|table)\\s+(?=(?:%s)\\b(?!\\.))
          | \\b(?<function>has_inbox_digest)(?=\\()
          | \\b(?<schema>current_schema)\\b(?:\\(\\))?
          """
              .replace("%s", tableNames()),
          Pattern.COMMENTS);

  private final String prefix;
  private final String schemaExpression;

  TableQualifier(DatabaseProduct product, SchemaName schema) {
    this.prefix = Matcher.quoteReplacement(product.quote(schema.name()) + ".");
    this.schemaExpression = schema.expression(product);
  }

  String qualify(String sql) {
    StringBuilder qualified = new StringBuilder();
    Matcher token = TOKEN.matcher(sql);
    while (token.find()) {
      if (token.group("keyword") != null) {
        token.appendReplacement(qualified, "$0" + prefix);
      } else if (token.group("function") != null) {
        token.appendReplacement(qualified, prefix + "$0");
      } else if (token.group("schema") != null) {
        token.appendReplacement(qualified, schemaExpression);
      }
    }
    return token.appendTail(qualified).toString();
  }

  private static String tableNames() {
    try (InputStream list =
        requireNonNull(TableQualifier.class.getResourceAsStream(TABLE_LIST), TABLE_LIST)) {
      return new String(list.readAllBytes(), UTF_8).lines().collect(joining("|"));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
