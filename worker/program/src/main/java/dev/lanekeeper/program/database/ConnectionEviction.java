package dev.lanekeeper.program.database;

import com.zaxxer.hikari.SQLExceptionOverride;
import java.sql.SQLException;
import java.util.function.Predicate;

/**
 * Evicts a pooled connection after failures that HikariCP does not recognize as fatal.
 *
 * @param isFatal whether a failure makes its connection useless
 */
record ConnectionEviction(Predicate<SQLException> isFatal) implements SQLExceptionOverride {
  @java.lang.Override // Qualified, because HikariCP's inherited enum Override hides it.
  public Override adjudicate(SQLException failure) {
    return isFatal.test(failure) ? Override.MUST_EVICT : Override.CONTINUE_EVICT;
  }
}
