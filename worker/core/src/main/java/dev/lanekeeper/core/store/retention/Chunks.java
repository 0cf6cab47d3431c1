package dev.lanekeeper.core.store.retention;

import dev.lanekeeper.common.jdbc.IndexScans;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.function.ToIntBiFunction;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Deletes rows in short transactions, several of which can run on the threads of the handlers.
 * Immutable.
 *
 * @param size the maximum number of rows in a transaction
 * @param helpers how many transactions may run beside that of the calling thread
 * @param handlers runs a task in the place of a handler, with its connection
 */
public record Chunks(int size, int helpers, Executor handlers) {

  private static final int MAX_HELPERS = 15;

  /** Returns chunks that take up to half of the given number of handlers. */
  public static Chunks sharing(int concurrency, Executor handlers) {
    return new Chunks(ExpiredRows.CHUNK_SIZE, Math.min(MAX_HELPERS, concurrency / 2), handlers);
  }

  Chunks withoutHelpers() {
    return new Chunks(size, 0, handlers);
  }

  /** Returns how many rows can be deleted at the same time. */
  int capacity() {
    return size * (1 + helpers);
  }

  /** Runs a deletion for each chunk of the rows, waits for all, and returns their sum. */
  <T> int delete(Jdbi jdbi, List<T> rows, ToIntBiFunction<Handle, List<T>> deletion) {
    List<FutureTask<Integer>> tasks =
        split(rows, size).stream()
            .map(chunk ->
                new FutureTask<Integer>(
                    () -> IndexScans.call(jdbi, handle -> deletion.applyAsInt(handle, chunk))))
            .toList();
    tasks.stream().skip(1).limit(helpers).forEach(handlers::execute);
    // A task runs only once. This thread takes those for which no handler has become free.
    tasks.forEach(FutureTask::run);
    return tasks.stream().mapToInt(Chunks::await).sum();
  }

  private static int await(FutureTask<Integer> task) {
    try {
      return task.get();
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      return 0;
    } catch (ExecutionException failure) {
      if (failure.getCause() instanceof Error fatal) {
        throw fatal;
      }
      throw failure.getCause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException(failure);
    }
  }

  static <T> List<List<T>> split(List<T> rows, int size) {
    return IntStream.iterate(0, first -> first < rows.size(), first -> first + size)
        .mapToObj(first -> rows.subList(first, Math.min(rows.size(), first + size)))
        .toList();
  }
}
