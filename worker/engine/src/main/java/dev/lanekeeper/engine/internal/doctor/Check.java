package dev.lanekeeper.engine.internal.doctor;

import java.util.List;

/** One diagnostic check. If it throws, {@link Doctor} reports the exception as a finding. */
interface Check {
  /** Returns the subject of the check in one or two words. */
  String name();

  /** Runs the check. Returns at least one finding, so that success is always explicit. */
  List<Finding> examine();
}
