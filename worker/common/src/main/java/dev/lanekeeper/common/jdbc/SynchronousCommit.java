package dev.lanekeeper.common.jdbc;

import java.util.Locale;

/**
 * Makes PostgreSQL's commits wait for the disk. With {@code synchronous_commit = off}, a crash of
 * the server loses commits whose messages are already acknowledged or sent. Stateless.
 */
public final class SynchronousCommit {
  /**
   * Every other value waits for the local disk, and is the administrator's choice about standbys.
   * Setting {@code on} again keeps a reload of the server's configuration from turning it off.
   */
  private static final String TURN_ON =
      "case when current_setting('synchronous_commit') in ('off', 'on')"
          + " then set_config('synchronous_commit', 'on', %b) end";

  private SynchronousCommit() {}

  /** Returns an SQL expression that changes the current transaction, or else its whole session. */
  public static String turnOn(boolean isForTransaction) {
    return String.format(Locale.ROOT, TURN_ON, isForTransaction);
  }
}
