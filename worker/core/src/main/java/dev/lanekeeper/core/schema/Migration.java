package dev.lanekeeper.core.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * A migration file from the folder {@code sql}. Names and checksums follow Flyway's rules.
 * Immutable.
 */
record Migration(SchemaVersion version, String description, String file, String sql) {
  private static final Pattern FILE_NAME = Pattern.compile("V(\\d+(?:_\\d+)*)__(\\w+)\\.sql");

  /** Matches quoted text, a comment, or any other single character. */
  private static final Pattern TOKEN =
      Pattern.compile("'[^']*'|\\$\\$.*?\\$\\$|/\\*.*?\\*/|--[^\n]*|.", Pattern.DOTALL);

  static Migration of(String file, String sql) {
    Matcher name = FILE_NAME.matcher(file);
    if (!name.matches()) {
      throw new IllegalArgumentException(file + ": name a migration like V7_1__its_purpose.sql");
    }
    return new Migration(
        new SchemaVersion(name.group(1).replace('_', '.')),
        name.group(2).replace('_', ' '),
        file,
        sql);
  }

  int checksum() {
    CRC32 checksum = new CRC32();
    sql.lines().forEach(line -> checksum.update(line.getBytes(UTF_8)));
    return (int) checksum.getValue();
  }

  /**
   * Returns the statements without line comments, and with each placeholder, such as {@code
   * ${name}}, replaced by its value.
   */
  List<String> statements(Map<String, String> placeholders) {
    String text = sql;
    for (Map.Entry<String, String> placeholder : placeholders.entrySet()) {
      text = text.replace("${" + placeholder.getKey() + "}", placeholder.getValue());
    }
    List<String> statements = new ArrayList<>();
    StringBuilder statement = new StringBuilder();
    Matcher token = TOKEN.matcher(text + "\n;");
    while (token.find()) {
      if (token.group().equals(";")) {
        statements.add(statement.toString().replaceAll("\\s+\n", "\n").strip());
        statement.setLength(0);
      } else if (!token.group().startsWith("--")) {
        statement.append(token.group());
      }
    }
    statements.removeIf(String::isEmpty);
    return statements;
  }

  @Override
  public String toString() {
    return version + " (" + description + ")";
  }
}
