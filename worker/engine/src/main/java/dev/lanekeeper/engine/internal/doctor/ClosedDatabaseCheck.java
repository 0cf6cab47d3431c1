package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.ProgramException;
import java.util.List;

/** Reports why the database could not be opened. */
record ClosedDatabaseCheck(ProgramException failure) implements Check {

  @Override
  public String name() {
    return "database";
  }

  @Override
  public List<Finding> examine() {
    throw failure;
  }
}
