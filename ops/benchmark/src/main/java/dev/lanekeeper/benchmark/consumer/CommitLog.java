package dev.lanekeeper.benchmark.consumer;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;

/**
 * A file that records when each message was sent and committed, in the order of the commits. The
 * file is mapped into the memory of the consumer, which writes it, and of the benchmark, which
 * reads it, so that logging costs no system call. Thread-safe.
 */
public final class CommitLog {
  /** The message property that holds the send time, as given by {@link #nowMicros}. */
  public static final String SENT = "benchmark-sent-micros";

  /** The file contains the number of commits, followed by the send time and commit time of each. */
  private final LongBuffer memory;

  private CommitLog(LongBuffer memory) {
    this.memory = memory;
  }

  /** Creates an empty log with room for {@code capacity} commits. */
  public static CommitLog create(Path file, int capacity) throws IOException {
    return map(file, (1 + 2L * capacity) * Long.BYTES, StandardOpenOption.CREATE_NEW);
  }

  static CommitLog open(Path file) throws IOException {
    return map(file, file.toFile().length(), StandardOpenOption.CREATE);
  }

  private static CommitLog map(Path file, long bytes, StandardOpenOption create)
      throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, create, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      return new CommitLog(
          channel
              .map(FileChannel.MapMode.READ_WRITE, 0, bytes)
              .order(ByteOrder.nativeOrder())
              .asLongBuffer());
    }
  }

  /** Returns the current time, in microseconds since 1970. */
  public static long nowMicros() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
  }

  /** Logs that the message with these properties has just been committed. */
  synchronized void add(Map<String, String> properties) {
    int entry = 1 + 2 * size();
    if (entry >= memory.capacity()) {
      throw new IllegalStateException("more commits than messages: some came twice");
    }
    memory.put(entry, Long.parseLong(requireNonNull(properties.get(SENT), SENT)));
    memory.put(entry + 1, nowMicros());
    // A reader that sees the new number of commits must also see the two times written above.
    VarHandle.releaseFence();
    memory.put(0, size() + 1L);
  }

  public int size() {
    long size = memory.get(0);
    VarHandle.acquireFence();
    return (int) size;
  }

  /** Returns the time of the commit with this zero-based index. */
  public long committedMicros(int commit) {
    return memory.get(2 + 2 * commit);
  }

  /** Returns the microseconds from the sending of a message to its commit. */
  public long latencyMicros(int commit) {
    return committedMicros(commit) - memory.get(1 + 2 * commit);
  }
}
