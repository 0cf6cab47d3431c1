package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.common.settings.ConnectionAdvice;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.store.sql.Dialect;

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
    String check, Severity severity, Phrase what, Phrase why, Phrase remedy, Basis basis) {

  /** How far the check has come. */
  public enum Basis {
    COMPLETED,
    /** Another check's problem has prevented it. */
    SKIPPED,
    /** It has ended with an unexpected exception. */
    THROWN
  }

  public Finding(
      String check, Severity severity, CharSequence what, CharSequence why, CharSequence remedy) {
    this(
        check,
        severity,
        ConnectionAdvice.restore(what),
        Phrase.of(why),
        Phrase.of(remedy),
        Basis.COMPLETED);
  }

  static Finding ok(String check, CharSequence what) {
    return new Finding(check, Severity.OK, what, "", "");
  }

  static Finding note(String check, CharSequence what, CharSequence why, CharSequence remedy) {
    return new Finding(check, Severity.NOTE, what, why, remedy);
  }

  static Finding warning(String check, CharSequence what, CharSequence why, CharSequence remedy) {
    return new Finding(check, Severity.WARNING, what, why, remedy);
  }

  static Finding warning(String check, Dialect.Problem problem) {
    return warning(check, problem.what(), problem.reason(), problem.remedy());
  }

  static Finding unreachable(
      String check, CharSequence what, CharSequence why, CharSequence remedy) {
    return new Finding(check, Severity.UNREACHABLE, what, why, remedy);
  }

  static Finding error(String check, CharSequence what, CharSequence why, CharSequence remedy) {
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
  static Finding unknown(String check, String cause, CharSequence why) {
    return unreachable(
        check,
        "not known: " + cause,
        why,
        Phrase.format(
            "worker.jar doctor %s; to start anyway: %s warn",
            CommandOption.VERBOSE, CoreSettings.PREFLIGHT));
  }

  /** Formats the finding as one line for logs and errors. */
  public Phrase line() {
    return Phrase.format(
        "%s: %s%s%s",
        check,
        what,
        why.isEmpty() ? "" : Phrase.of("; ", why),
        remedy.isEmpty() ? "" : Phrase.of(": ", remedy));
  }
}
