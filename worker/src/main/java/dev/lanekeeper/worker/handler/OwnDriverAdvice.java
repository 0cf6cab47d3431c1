package dev.lanekeeper.worker.handler;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.api.TryAgainException;
import dev.lanekeeper.common.Causes;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.engine.BatchInterceptor;
import dev.lanekeeper.engine.MessageInterceptor.Invocation;
import java.util.List;
import org.postgresql.util.PSQLException;

/**
 * Explains the failures of a handler that brings its own PostgreSQL driver, and uses its classes on
 * the worker's connection. Each such failure names the class that does not fit, which an error of
 * the database does not. Stateless.
 */
final class OwnDriverAdvice implements BatchInterceptor {
  private static final String ADVICE =
      "the handler brings its own PostgreSQL driver, whose classes do not fit the worker's connection; remove the driver from its jars (in Maven, with the scope provided): ";

  /** A handler may quote an error of the database without passing it on as the cause. */
  private static final String QUOTED_DATABASE_ERROR = PSQLException.class.getName() + ":";

  @Override
  public void intercept(Message message, Invocation next) throws Exception {
    proceed(next);
  }

  @Override
  public void interceptBatch(List<Message> messages, Invocation next) throws Exception {
    proceed(next);
  }

  private static void proceed(Invocation next) throws Exception {
    try {
      next.proceed();
    } catch (TryAgainException | RejectedMessageException decision) {
      throw decision;
    } catch (Exception failure) {
      throw namesDriverClass(failure)
          ? new IllegalStateException(ADVICE + ErrorText.brief(failure), failure)
          : failure;
    }
  }

  /** Reads only the root cause, because wrappers quote the class of any exception of the driver. */
  private static boolean namesDriverClass(Exception failure) {
    List<Throwable> causes = Causes.of(failure);
    return String.valueOf(causes.getLast().getMessage())
        .replace(QUOTED_DATABASE_ERROR, "")
        .contains(SharedClassLoader.POSTGRES_DRIVER);
  }
}
