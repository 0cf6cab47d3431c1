package dev.lanekeeper.program.database;

/** Whether other clients use the server sessions behind the program's connections. */
public enum SessionSharing {
  /** Sessions count as shared if a pooler such as PgBouncer is detected in front of PostgreSQL. */
  AUTO,
  SHARED,
  EXCLUSIVE
}
