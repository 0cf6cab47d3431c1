package dev.lanekeeper.core.admin;

import org.slf4j.Logger;

/**
 * Logs once why a periodic reading of the brokers fails, and once that it works again. Not
 * thread-safe.
 */
public final class ReadFailureLog {
  /** Fewer failures in a row are a restart or a failover. */
  private static final int LASTING_FAILURES = 10;

  private final Logger log;
  private final String subject;
  private final String consequence;
  private final int failuresBeforeWarning;
  private long failures;

  private ReadFailureLog(
      Logger log, String subject, String consequence, int failuresBeforeWarning) {
    this.log = log;
    this.subject = subject;
    this.consequence = consequence;
    this.failuresBeforeWarning = failuresBeforeWarning;
  }

  /**
   * Returns a log that warns at the first failure.
   *
   * @param subject what is read, such as "the backlog"
   * @param consequence a clause that follows "so"
   */
  public static ReadFailureLog immediate(Logger log, String subject, String consequence) {
    return new ReadFailureLog(log, subject, consequence, 1);
  }

  /** Like {@link #immediate}, for a reading whose short failures other parts already report. */
  public static ReadFailureLog delayed(Logger log, String subject, String consequence) {
    return new ReadFailureLog(log, subject, consequence, LASTING_FAILURES);
  }

  public void failed(String reason) {
    if (++failures == failuresBeforeWarning) {
      log.warn("{} cannot be read, so {}: {}", subject, consequence, reason);
    } else {
      log.debug("{} cannot be read: {}", subject, reason);
    }
  }

  public void failed(Exception cause) {
    failed(cause.toString());
  }

  public void succeeded() {
    if (failures >= failuresBeforeWarning) {
      log.info("{} can be read again", subject);
    }
    failures = 0;
  }
}
