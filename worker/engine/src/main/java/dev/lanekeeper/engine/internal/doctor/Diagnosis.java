package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.ExitCode;
import java.util.List;
import java.util.Optional;

/** The findings of all checks, in the order of the checks. Immutable. */
public record Diagnosis(List<Finding> findings) {
  public Diagnosis {
    findings = List.copyOf(findings);
  }

  /** Returns the first finding of the highest severity, if it prevents a start. */
  public Optional<Finding> worstBlockingFinding() {
    return blockingFindings().stream()
        .reduce((worst, next) -> next.severity().compareTo(worst.severity()) > 0 ? next : worst);
  }

  /** Returns the findings that prevent a start. */
  public List<Finding> blockingFindings() {
    return findings.stream().filter(found -> !found.severity().allowsStart()).toList();
  }

  /**
   * Returns the exit code: 0 if a worker may start, 69 if a dependency is unreachable, and 78 if a
   * start would be unsafe.
   */
  public ExitCode exitCode() {
    return worstBlockingFinding()
        .map(
            worst ->
                worst.severity() == Severity.ERROR ? ExitCode.CONFIGURATION : ExitCode.UNAVAILABLE)
        .orElse(ExitCode.OK);
  }
}
