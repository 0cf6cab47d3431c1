package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.store.sql.Dialect;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Checks that both the connection pool and the database server allow enough connections for all
 * handlers.
 */
record PoolCheck(SqlDatabase database, CheckContext context) implements Check {
  /** One connection for heartbeats, and two for a command such as {@code doctor}. */
  private static final int CONNECTIONS_BESIDE_POOL = 3;

  @Override
  public String name() {
    return "connections";
  }

  @Override
  public List<Finding> examine() {
    Dialect dialect = Dialect.of(database.product());
    List<Finding> findings = new ArrayList<>();
    if (dialect.hasOneTransactionAtATime()) {
      if (context.concurrency() > 1) {
        findings.add(oneHandler());
      }
    } else if (context.poolSize() <= context.concurrency()) {
      findings.add(smallPool());
    }
    database
        .reading()
        .withHandle(handle -> dialect.connectionProblems(handle, context.poolSize()))
        .forEach(problem -> findings.add(Finding.warning(name(), problem)));
    database
        .reading()
        .withHandle(dialect::connectionLimit)
        .filter(limit -> limit < context.poolSize() + CONNECTIONS_BESIDE_POOL)
        .map(this::lowLimit)
        .ifPresent(findings::add);
    return findings.isEmpty()
        ? List.of(
            ok(
                String.format(
                    Locale.ROOT, "%d for %d handlers", context.poolSize(), context.concurrency())))
        : findings;
  }

  private Finding lowLimit(long limit) {
    return warning(
        String.format(
            Locale.ROOT,
            "the database user is limited to %d connections, and the pool may grow to %d",
            limit,
            context.poolSize()),
        "heartbeats, commands and other workers need connections too",
        Phrase.format(
            "raise the limit, or lower %s and %s",
            CoreSettings.DB_POOL_SIZE, CoreSettings.CONCURRENCY));
  }

  private Finding oneHandler() {
    return note(
        String.format(
            Locale.ROOT,
            "the embedded H2 runs one transaction at a time, so one handler runs and not %d",
            context.concurrency()),
        "a handler that waits delays all groups",
        Phrase.format("%s jdbc:postgresql://HOST/DATABASE", CommandOption.DB));
  }

  private Finding smallPool() {
    return warning(
        Phrase.format(
            "%s connections for %s %s",
            context.poolSize(), CoreSettings.CONCURRENCY, context.concurrency()),
        "the number of handlers that run at the same time is one less than the connections",
        Phrase.format(
            "%s %s or more, or %s %s",
            CoreSettings.DB_POOL_SIZE,
            context.concurrency() + 1,
            CoreSettings.CONCURRENCY,
            context.poolSize() - 1));
  }
}
