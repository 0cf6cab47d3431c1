package dev.lanekeeper.program.database;

import static java.util.Objects.requireNonNullElse;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

/**
 * A server that is set up for MySQL Group Replication. Immutable.
 *
 * @param isPrimary whether the group gets the server's commits. {@code read_only} does not show
 *     that, because it is off on a restarted server that has not joined again
 */
record GroupMember(String group, boolean isPrimary) {
  /** ER_TABLEACCESS_DENIED_ERROR. */
  static final int ACCESS_DENIED = 1142;

  private static final String GROUP =
      "show global variables where variable_name = 'group_replication_group_name'";

  /** A recovering member has a vote too. */
  private static final String IS_PRIMARY =
      """
      select sum(member_id = @@global.server_uuid
                 and member_state = 'ONLINE' and member_role = 'PRIMARY') = 1
             and 2 * sum(member_state in ('ONLINE', 'RECOVERING')) > count(*)
             and not @@global.read_only
        from performance_schema.replication_group_members
      """;

  private static final String GRANT =
      """
      select concat('grant select on performance_schema.replication_group_members to ''',
                    replace(current_user(), '@', '''@'''), '''')
      """;

  /** Returns empty for a server without a group. */
  static Optional<GroupMember> of(Connection connection) throws SQLException {
    String group = query(connection, GROUP, 2);
    return group.isEmpty()
        ? Optional.empty()
        : Optional.of(new GroupMember(group, isPrimary(connection)));
  }

  private static boolean isPrimary(Connection connection) throws SQLException {
    try {
      return query(connection, IS_PRIMARY, 1).equals("1");
    } catch (SQLException failure) {
      if (failure.getErrorCode() != ACCESS_DENIED) {
        throw failure;
      }
      throw new SQLException(
          "the user may not read which member of the replication group is its primary; as an"
              + " administrator, run: "
              + query(connection, GRANT, 1),
          failure.getSQLState(),
          ACCESS_DENIED);
    }
  }

  /** Returns a column of the first row; empty for null, or if there is no row. */
  private static String query(Connection connection, String sql, int column) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      return rows.next() ? requireNonNullElse(rows.getString(column), "") : "";
    }
  }
}
