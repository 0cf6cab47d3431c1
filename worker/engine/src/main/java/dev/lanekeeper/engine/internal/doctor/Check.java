package dev.lanekeeper.engine.internal.doctor;

import java.util.List;

/** One diagnostic check. If it throws, {@link Doctor} reports the exception as a finding. */
interface Check {
  /** Returns the subject of the check in one or two words. */
  String name();

  /** Runs the check. Returns no finding if it does not apply. */
  List<Finding> examine();

  default Finding ok(CharSequence what) {
    return Finding.ok(name(), what);
  }

  default Finding note(CharSequence what, CharSequence why, CharSequence remedy) {
    return Finding.note(name(), what, why, remedy);
  }

  default Finding warning(CharSequence what, CharSequence why, CharSequence remedy) {
    return Finding.warning(name(), what, why, remedy);
  }

  default Finding error(CharSequence what, CharSequence why, CharSequence remedy) {
    return Finding.error(name(), what, why, remedy);
  }
}
