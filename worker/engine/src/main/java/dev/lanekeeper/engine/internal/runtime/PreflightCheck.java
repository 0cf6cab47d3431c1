package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.config.Preflight;
import dev.lanekeeper.engine.internal.doctor.Diagnosis;
import dev.lanekeeper.engine.internal.doctor.Finding;
import dev.lanekeeper.engine.internal.doctor.Severity;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a worker may start, based on the broker and database checks of the {@code doctor}
 * command. Immutable.
 */
record PreflightCheck(Preflight mode, Spelling spelling) {
  private static final Logger log = LoggerFactory.getLogger(PreflightCheck.class);

  /**
   * Runs the checks and logs their warnings. Errors are thrown or logged, depending on the {@link
   * Preflight} setting.
   *
   * @throws ProgramException if the checks are enforced and one fails
   */
  void run(Supplier<Diagnosis> checks) {
    switch (mode) {
      case OFF -> {}
      case WARN -> warn(checks.get());
      case ENFORCE -> {
        Diagnosis diagnosis = checks.get();
        List<Finding> obstacles = diagnosis.blockingFindings();
        if (!obstacles.isEmpty()) {
          throw refusal(diagnosis, obstacles.size() - 1);
        }
        warn(diagnosis);
      }
    }
  }

  private void warn(Diagnosis diagnosis) {
    diagnosis.findings().stream()
        .filter(found -> found.severity().compareTo(Severity.WARNING) >= 0)
        .forEach(found -> log.warn("preflight: {}", found.line().render(spelling)));
  }

  private static ProgramException refusal(Diagnosis diagnosis, int others) {
    String more =
        others == 0 ? "" : " (" + CountText.of(others, "more finding") + ": see worker.jar doctor)";
    return new ProgramException(
        diagnosis.failure().orElseThrow(),
        Phrase.of(diagnosis.worstBlockingFinding().orElseThrow().line(), more));
  }
}
