package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.engine.LanekeeperException;
import dev.lanekeeper.engine.LanekeeperException.Category;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import org.jdbi.v3.core.JdbiException;

/** Converts internal exceptions into those of the public API. Stateless. */
public final class ApiFailures {
  private ApiFailures() {}

  interface Call<T, X extends Exception> {
    T run() throws X;
  }

  /**
   * Runs a call, and throws its expected failures as {@link LanekeeperException}.
   *
   * @param spelling names the settings in an error
   */
  static <T, X extends Exception> T call(Spelling spelling, Call<T, X> call) throws X {
    try {
      return call.run();
    } catch (ProgramException failure) {
      throw new LanekeeperException(category(failure), failure.phrase().render(spelling), failure);
    } catch (NotPossibleException refusal) {
      throw new LanekeeperException(Category.NOT_POSSIBLE, refusal.getMessage(), refusal);
    } catch (JdbiException failure) {
      ProgramException explained = explain(failure);
      throw new LanekeeperException(category(explained), explained.getMessage(), failure);
    }
  }

  /** Returns a failure of the database with its category. */
  public static ProgramException explain(JdbiException failure) {
    boolean isTemporary =
        new FailureClassifier().classify(failure) == FailureClassifier.Kind.ENVIRONMENT;
    return new ProgramException(
        isTemporary ? ErrorCategory.UNAVAILABLE : ErrorCategory.CONFIGURATION,
        "the database failed: "
            + SqlFailures.reason(failure).orElseGet(() -> ErrorText.brief(failure)),
        failure);
  }

  static void run(Spelling spelling, Runnable action) {
    call(
        spelling,
        () -> {
          action.run();
          return true;
        });
  }

  private static Category category(ProgramException failure) {
    return switch (failure.category()) {
      case USAGE, CONFIGURATION -> Category.CONFIGURATION;
      case UNAVAILABLE, INCONCLUSIVE, TEMPORARY, IO -> Category.UNAVAILABLE;
      case DATA -> Category.NOT_POSSIBLE;
      case SOFTWARE -> throw failure;
    };
  }
}
