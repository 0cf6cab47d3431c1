package dev.lanekeeper.common.jdbc;

import java.util.regex.Pattern;

/**
 * Recognizes the statements that make MariaDB and MySQL commit an open transaction implicitly
 * (https://mariadb.com/kb/en/sql-statements-that-cause-an-implicit-commit/).
 */
final class ImplicitCommit {
  private static final Pattern COMMENTS =
      Pattern.compile("^(\\s+|/\\*(?![!M]).*?\\*/|(--\\s|#).*?(\n|$))++", Pattern.DOTALL);
  private static final Pattern COMMITTING =
      Pattern.compile(
          "^(?!(create|drop)\\s+temporary\\s)"
              + "(create|alter|drop|truncate|rename|grant|revoke|analyze|optimize|repair|start"
              + "|begin|commit|lock\\s+tables|set\\s+password|install|uninstall)\\b.*",
          Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

  private ImplicitCommit() {}

  static boolean isCausedBy(String sql) {
    return COMMITTING.matcher(COMMENTS.matcher(sql).replaceFirst("")).matches();
  }
}
