package dev.lanekeeper.program.database;

/** Whether other clients use the server sessions behind the program's connections. */
public enum SessionSharing {
  /** Shared if a pooler is detected in front of PostgreSQL. */
  AUTO,
  SHARED,
  EXCLUSIVE
}
