package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.ErrorCategory;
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

  /** Returns the category of the worst finding, or empty if a worker may start. */
  public Optional<ErrorCategory> failure() {
    return worstBlockingFinding().map(Diagnosis::category);
  }

  private static ErrorCategory category(Finding blocking) {
    if (blocking.basis() == Finding.Basis.THROWN) {
      return ErrorCategory.INCONCLUSIVE;
    }
    return blocking.severity() == Severity.ERROR
        ? ErrorCategory.CONFIGURATION
        : ErrorCategory.UNAVAILABLE;
  }
}
