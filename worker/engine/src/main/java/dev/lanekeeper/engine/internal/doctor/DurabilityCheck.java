package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.store.sql.Dialect;
import java.util.List;

/**
 * Checks that commits survive a crash of the database's machine. Messages are acknowledged once
 * they are committed, so the broker does not redeliver the messages of a lost commit (guarantee G3
 * in worker/design.md).
 */
record DurabilityCheck(SqlDatabase database) implements Check {

  @Override
  public String name() {
    return "durability";
  }

  @Override
  public List<Finding> examine() {
    Dialect dialect = Dialect.of(database.product());
    List<Finding> findings =
        database.reading().withHandle(dialect::durabilityProblems).stream()
            .map(problem -> Finding.warning(name(), problem))
            .toList();
    return findings.isEmpty() ? List.of(ok(dialect.durability())) : findings;
  }
}
