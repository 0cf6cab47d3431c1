package dev.lanekeeper.engine.internal.doctor;

import java.util.List;

/** Reports that the embedded database's file does not exist yet. */
record MissingDatabaseCheck(CheckContext context) implements Check {

  @Override
  public String name() {
    return "database";
  }

  @Override
  public List<Finding> examine() {
    return List.of(
        note(
            "the database file does not exist yet; 'run' creates it",
            "if it existed before, every message that the broker still has is applied again",
            "restore it from a backup, or check " + context.databaseFlags()));
  }
}
