package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.engine.internal.message.ErrorText;
import dev.lanekeeper.engine.internal.process.failure.FailureClassifier;
import dev.lanekeeper.engine.internal.process.failure.UnusableTablesException;
import dev.lanekeeper.engine.internal.receive.CircuitBreaker;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs periodic database tasks, such as processing held messages and parking groups that have
 * waited too long for a missing message. A task that fails does not prevent the others, unless the
 * database is unavailable. Called by one thread.
 */
final class MaintenanceTask implements Runnable {
  private static final Logger log = LoggerFactory.getLogger(MaintenanceTask.class);

  private final String subject;
  private final List<Runnable> tasks;
  private final CircuitBreaker circuitBreaker;
  private final CircuitBreaker.TaskReporter taskReporter;
  private final Consumer<Throwable> onFatal;
  private final FailureClassifier classifier = new FailureClassifier();
  private boolean failing;

  /**
   * @param subject what the tasks work on, such as "deferred messages", for log lines
   * @param circuitBreaker the circuit breaker to which database failures are reported; tasks are
   *     skipped while it suspends work
   */
  MaintenanceTask(
      String subject,
      List<Runnable> tasks,
      CircuitBreaker circuitBreaker,
      Consumer<Throwable> onFatal) {
    this.subject = subject;
    this.tasks = tasks;
    this.circuitBreaker = circuitBreaker;
    this.taskReporter = circuitBreaker.taskReporter();
    this.onFatal = onFatal;
  }

  @Override
  public void run() {
    if (circuitBreaker.suspendsWork()) {
      return;
    }
    boolean failed = false;
    for (Runnable task : tasks) {
      try {
        task.run();
      } catch (RuntimeException failure) {
        Throwable cause = UnusableTablesException.explain(failure);
        if (classifier.isOutage(cause)) {
          taskReporter.failed(cause);
          return;
        }
        failed = true;
        if (!failing) {
          log.warn(
              "{} cannot be processed at the moment; retrying: {}",
              subject,
              ErrorText.brief(cause));
          failing = true;
        }
      } catch (Error failure) {
        onFatal.accept(failure);
        throw failure;
      }
    }
    taskReporter.succeeded();
    if (failing && !failed) {
      log.info("{} are processed again", subject);
      failing = false;
    }
  }
}
