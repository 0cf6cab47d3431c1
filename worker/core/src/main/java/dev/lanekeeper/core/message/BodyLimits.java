package dev.lanekeeper.core.message;

/**
 * Derives from the size of the heap how many bytes of message bodies a worker keeps in memory. The
 * shares are small, because a body exists in several copies while it is processed, and its JSON
 * tree can be twenty times as large as its text.
 */
public final class BodyLimits {
  private static final int RECEIVED_HEAP_DIVISOR = 64;
  private static final int DEFERRED_HEAP_DIVISOR = 64;
  private static final int HARMLESS_HEAP_DIVISOR = 256;
  private static final long MIN_RECEIVED_BYTES = 1L << 20;
  private static final long MAX_DEFERRED_BYTES = 32L << 20;

  private BodyLimits() {}

  /** Returns the limit for the unacknowledged messages of each of the consumers in this process. */
  public static long received(int consumers) {
    return Math.max(
        MIN_RECEIVED_BYTES, Runtime.getRuntime().maxMemory() / RECEIVED_HEAP_DIVISOR / consumers);
  }

  /** Returns the size up to which no body can exhaust the heap while it is decoded. */
  public static long harmless() {
    return Runtime.getRuntime().maxMemory() / HARMLESS_HEAP_DIVISOR;
  }

  /** Returns the limit for the deferred messages of one consumer. */
  public static long deferred() {
    return deferred(Runtime.getRuntime().maxMemory());
  }

  static long deferred(long heapBytes) {
    return Math.min(MAX_DEFERRED_BYTES, heapBytes / DEFERRED_HEAP_DIVISOR);
  }
}
