package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.store.sql.NumberedColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;
import org.jdbi.v3.core.statement.SqlStatements;

/**
 * Finds sequences that are behind their tables, as logical replication leaves them. It cannot
 * advance them, because workers need only the right to use them. MariaDB and MySQL advance their
 * counters with each copied row.
 */
record PostgresSequenceCheck(SqlDatabase database, String consumerName) implements Check {
  /** Finds no row for a missing table or column, which {@link SchemaCheck} reports. */
  private static final String SEQUENCE =
      """
      select table_name, name,
             has_sequence_privilege(name, 'usage')
               and current_setting('transaction_read_only') = 'off' as usable
        from (select table_name, pg_get_serial_sequence(table_name, attname) as name
                from (select quote_ident(current_schema()) || '.' || :table as table_name) wanted
                join pg_attribute on attrelid = to_regclass(table_name)
               where attname = :column and has_table_privilege(attrelid, 'select')
              offset 0) found
       where name is not null
      """;

  /** A sequence that was not used since its reset shows its value only by giving out a number. */
  private static final String LAST_VALUE =
      """
      select coalesce(pg_sequence_last_value(cast(:name as regclass)), nextval(cast(:name as regclass)))
      """;

  private record Sequence(String tableName, String name, boolean usable) {}

  @Override
  public String name() {
    return "sequences";
  }

  @Override
  public List<Finding> examine() {
    return database.product() == DatabaseProduct.POSTGRESQL
        ? database.reading().inTransaction(this::examine)
        : List.of();
  }

  private List<Finding> examine(Handle handle) {
    List<Finding> findings = new ArrayList<>();
    List<String> tables = new ArrayList<>();
    List<String> repairs = new ArrayList<>();
    for (NumberedColumn column : NumberedColumn.ALL) {
      Query query =
          handle.createQuery(SEQUENCE).bind("table", column.table()).bind("column", column.name());
      for (Sequence sequence : Rows.of(query, Sequence.class).list()) {
        if (!sequence.usable()) {
          findings.add(
              note(
                  "not checked: this session may not use " + sequence.name(),
                  "it may be behind its table",
                  "connect to the primary, and grant usage on all sequences"));
        } else if (isBehind(handle, column, sequence)) {
          tables.add(column.table());
          repairs.add(
              String.format(
                  Locale.ROOT,
                  "select setval('%s', max(%s)) from %s;",
                  sequence.name().replace("'", "''"),
                  column.name(),
                  sequence.tableName()));
        }
      }
    }
    if (!tables.isEmpty()) {
      findings.add(
          error(
              "the sequences of "
                  + String.join(", ", tables)
                  + " are behind their rows, as after logical replication",
              "new rows would overtake older ones, or repeat their numbers",
              "stop all writers, and run as the tables' owner: " + String.join(" ", repairs)));
    }
    return findings;
  }

  /** Reads the table before the sequence, because other workers may advance both. */
  private boolean isBehind(Handle handle, NumberedColumn column, Sequence sequence) {
    Optional<Long> highest =
        handle
            .createQuery(column.highest())
            .configure(SqlStatements.class, statements -> statements.setUnusedBindingAllowed(true))
            .bind("consumer_group", consumerName)
            .mapTo(Long.class)
            .findOne();
    return highest.isPresent()
        && highest.get()
            > handle.createQuery(LAST_VALUE).bind("name", sequence.name()).mapTo(Long.class).one();
  }
}
