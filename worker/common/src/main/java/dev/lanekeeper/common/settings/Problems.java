package dev.lanekeeper.common.settings;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Collects problems with settings, so that all can be reported at once. Not thread-safe. */
public final class Problems {
  private final List<ProgramException> found = new ArrayList<>();

  /** Runs a check, and records the {@link ProgramException} that it may throw. */
  public Problems collect(Runnable check) {
    try {
      check.run();
    } catch (ProgramException problem) {
      found.add(problem);
    }
    return this;
  }

  /** Records a usage error if the condition is false. */
  public Problems require(boolean condition, CharSequence message) {
    return collect(() -> {
      if (!condition) {
        throw new ProgramException(ErrorCategory.USAGE, message);
      }
    });
  }

  /** Records a usage error for each of the settings whose given value is invalid. */
  public Problems check(List<Setting<?>> settings, Map<Setting<?>, String> given) {
    settings.forEach(setting -> collect(() -> setting.check(given)));
    return this;
  }

  public boolean isEmpty() {
    return found.isEmpty();
  }

  /**
   * Reports all recorded problems, one per line.
   *
   * @throws ProgramException if there are any; the category of a usage error takes precedence
   */
  public void throwIfAny() {
    if (found.size() == 1) {
      throw found.getFirst();
    }
    if (!found.isEmpty()) {
      boolean usage = found.stream().anyMatch(it -> it.category() == ErrorCategory.USAGE);
      ProgramException all =
          new ProgramException(
              usage ? ErrorCategory.USAGE : found.getFirst().category(),
              Phrase.join("\n", found.stream().map(ProgramException::phrase).toList()));
      found.forEach(all::addSuppressed);
      throw all;
    }
  }
}
