package dev.lanekeeper.core.fault;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills this process with SIGKILL at a chosen step, for crash tests. For example, {@code
 * -Dlanekeeper.fault=committed:2} kills it the second time {@link Step#COMMITTED} is reached.
 * Without the property, each step costs one comparison. The triggering thread stops at once; as in
 * a real crash, other threads run until the signal arrives. Thread-safe.
 */
public final class FaultPoints {
  /**
   * The system property. Its value {@code STEP:N} kills the process the Nth time that the step is
   * reached; N defaults to 1.
   */
  public static final String PROPERTY = "lanekeeper.fault";

  /** The instance that never kills the process. */
  public static final FaultPoints NONE = new FaultPoints(null, 0);

  private static final Logger log = LoggerFactory.getLogger(FaultPoints.class);
  private static final Pattern SETTING = Pattern.compile("([a-z-]+)(?::([1-9][0-9]{0,8}))?");
  private static final int SIGKILL_EXIT_CODE = 137;

  private final @Nullable Step fatalStep;
  private final AtomicInteger remaining;

  private FaultPoints(@Nullable Step fatalStep, int occurrences) {
    this.fatalStep = fatalStep;
    this.remaining = new AtomicInteger(occurrences);
  }

  /**
   * Returns the instance that the system property configures, or {@link #NONE} if it is not set.
   *
   * @throws ProgramException when the property names no step
   */
  public static FaultPoints ofThisProcess() {
    String setting = System.getProperty(PROPERTY);
    if (setting == null) {
      return NONE;
    }
    FaultPoints points = of(setting);
    log.warn("this process kills itself at {}, for a test: -D{}", setting, PROPERTY);
    return points;
  }

  static FaultPoints of(String setting) {
    Matcher matcher = SETTING.matcher(setting);
    String label = matcher.matches() ? matcher.group(1) : "";
    Step step = Step.of(label).orElseThrow(() -> unknown(setting));
    return new FaultPoints(step, matcher.group(2) == null ? 1 : Integer.parseInt(matcher.group(2)));
  }

  private static ProgramException unknown(String setting) {
    return new ProgramException(
        ErrorCategory.USAGE,
        String.format(
            Locale.ROOT,
            "-D%s=%s: write STEP or STEP:N, with N from 1 and a step of %s",
            PROPERTY,
            setting,
            String.join(", ", Step.labels())));
  }

  /** Reports that a step has completed. Does not return if this triggers the kill. */
  public void passed(Step step) {
    if (step == fatalStep && remaining.decrementAndGet() == 0) {
      killProcess();
    }
  }

  private static void killProcess() {
    String self = String.valueOf(ProcessHandle.current().pid());
    try {
      new ProcessBuilder("kill", "-KILL", self).inheritIO().start();
    } catch (IOException noSuchCommand) {
      Runtime.getRuntime().halt(SIGKILL_EXIT_CODE);
    }
    while (true) {
      LockSupport.park();
    }
  }
}
