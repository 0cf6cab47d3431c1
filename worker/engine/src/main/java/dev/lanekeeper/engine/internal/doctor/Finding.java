package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.core.store.sql.Dialect;
import java.util.Locale;

/**
 * The result of a check. Immutable.
 *
 * @param check the subject of the check
 * @param severity whether a worker may start
 * @param what a one-line description
 * @param why the consequence or explanation of the problem; empty when all is well
 * @param remedy the command or the option that fixes the problem; empty when all is well
 */
public record Finding(
    String check, Severity severity, String what, String why, String remedy, Basis basis) {

  /** How far the check has come. */
  public enum Basis {
    COMPLETED,
    /** Another check's problem has prevented it. */
    SKIPPED,
    /** It has ended with an unexpected exception. */
    THROWN
  }

  public Finding(String check, Severity severity, String what, String why, String remedy) {
    this(check, severity, what, why, remedy, Basis.COMPLETED);
  }

  static Finding ok(String check, String what) {
    return new Finding(check, Severity.OK, what, "", "");
  }

  static Finding note(String check, String what, String why, String remedy) {
    return new Finding(check, Severity.NOTE, what, why, remedy);
  }

  static Finding warning(String check, String what, String why, String remedy) {
    return new Finding(check, Severity.WARNING, what, why, remedy);
  }

  static Finding warning(String check, Dialect.Problem problem) {
    return warning(check, problem.what(), problem.reason(), problem.remedy());
  }

  static Finding unreachable(String check, String what, String why, String remedy) {
    return new Finding(check, Severity.UNREACHABLE, what, why, remedy);
  }

  static Finding error(String check, String what, String why, String remedy) {
    return new Finding(check, Severity.ERROR, what, why, remedy);
  }

  static Finding error(String check, Dialect.Problem problem) {
    return new Finding(
        check,
        problem.canPass() ? Severity.UNREACHABLE : Severity.ERROR,
        problem.what(),
        problem.reason(),
        problem.remedy());
  }

  /** Returns the finding of a check that was skipped because of another check's problem. */
  static Finding notChecked(String check, String cause) {
    return note(check, "not checked: " + cause, "it may be wrong", "fix the other problem first")
        .with(Basis.SKIPPED);
  }

  /** Returns the finding of a check that has thrown an unexpected exception. */
  static Finding thrown(String check, RuntimeException failure) {
    return unknown(check, "the check failed: " + failure, "it may be wrong").with(Basis.THROWN);
  }

  private Finding with(Basis other) {
    return new Finding(check, severity, what, why, remedy, other);
  }

  /** Returns whether this finding is only a consequence of another one. */
  public boolean isConsequence() {
    return basis == Basis.SKIPPED;
  }

  /**
   * Returns the finding of an inconclusive safety check. Such a finding prevents a worker's start,
   * except with {@code --preflight warn}.
   */
  static Finding unknown(String check, String cause, String why) {
    return unreachable(
        check,
        "not known: " + cause,
        why,
        "worker.jar doctor --verbose; to start anyway: --preflight warn");
  }

  /** Formats the finding as one line for logs and errors. */
  public String line() {
    return String.format(
        Locale.ROOT,
        "%s: %s%s%s",
        check,
        what,
        why.isEmpty() ? "" : "; " + why,
        remedy.isEmpty() ? "" : ": " + remedy);
  }
}
