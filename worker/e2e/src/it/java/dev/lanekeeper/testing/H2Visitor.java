package dev.lanekeeper.testing;

import dev.lanekeeper.program.database.Database;

/**
 * A process that connects to another process's embedded H2, pauses all groups in a transaction,
 * prints a line, and keeps the transaction open until it is killed.
 */
public final class H2Visitor {
  /** The update that is never committed. */
  public static final String WRITE = "update message_group set state = 'paused'";

  private H2Visitor() {}

  public static void main(String[] arguments) {
    try (Database database = Database.openShared(TestDatabases.settings(arguments[0]))) {
      database
          .jdbi()
          .useTransaction(handle -> {
            handle.execute(WRITE);
            System.out.println("written");
            Thread.currentThread().join();
          });
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }
}
