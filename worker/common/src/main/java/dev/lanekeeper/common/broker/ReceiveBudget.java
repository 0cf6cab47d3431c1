package dev.lanekeeper.common.broker;

import static java.util.Objects.requireNonNull;

import apache.rocketmq.v2.Encoding;
import apache.rocketmq.v2.Message;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.message.MessageViewImpl;
import org.apache.rocketmq.client.java.route.MessageQueueImpl;
import org.jspecify.annotations.Nullable;

/**
 * Limits the bytes of the received messages that a consumer has in memory. Thread-safe.
 *
 * <p>A receive call can only ask for a number of messages, and the broker's limit on bytes applies
 * to compressed bodies. The budget therefore works in two steps. It delays calls and reduces their
 * size, based on the sizes of recent messages. If that estimate was too low, it <em>refuses</em>
 * the messages that arrive while it is exhausted: their bodies stay compressed. No call starts
 * until bytes are released, but those that are open can get a returned message again.
 */
public final class ReceiveBudget {
  /** How long a call waits for free bytes. Callers must allow for this in their timeouts. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(1);

  /** A call that takes longer is waiting for new messages, and must not delay other calls. */
  private static final Duration RESERVATION_TIME = Duration.ofMillis(250);

  /** A call for several messages reserves at most this fraction of the budget. */
  private static final int MIN_CONCURRENT_CALLS = 8;

  private static final long UNLIMITED = Long.MAX_VALUE;

  private final long maxBytes;
  private final long maxBodyBytes;
  private final IdentityHashMap<MessageView, Integer> acceptedBytes = new IdentityHashMap<>();
  private final IdentityHashMap<MessageView, Message> refused = new IdentityHashMap<>();

  /** Lets one thread decompress at a time, because the size of a body is unknown before. */
  private final Object decoding = new Object();

  private final Deque<Request> waiting = new ArrayDeque<>();
  private long usedBytes;
  private long reservedBytes;
  private long expectedSize = 1;

  /** Returns a budget that never refuses a message, and whose messages need not be released. */
  public static ReceiveBudget unlimited() {
    return new ReceiveBudget(UNLIMITED, UNLIMITED);
  }

  /**
   * Creates a budget. The message that exhausts it may exceed {@code maxBytes}.
   *
   * @param maxBodyBytes a larger body is not decompressed, and gets a {@link CompressedBodies#MARK}
   */
  public ReceiveBudget(long maxBytes, long maxBodyBytes) {
    this.maxBytes = maxBytes;
    this.maxBodyBytes = maxBodyBytes;
  }

  private record Request(int messages, CompletableFuture<Optional<Reservation>> result) {}

  /** The permission for one receive call. */
  public final class Reservation {
    private final int messages;
    private final long bytes;
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    private Reservation(int messages, long bytes) {
      this.messages = messages;
      this.bytes = bytes;
    }

    /** Returns the number of messages that the call may request. */
    public int messages() {
      return messages;
    }

    /** Frees the reserved bytes, after the call has failed or its messages are accounted for. */
    public void end() {
      ended.complete(true);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Freeing the bytes cannot fail.
    private void expireLater() {
      ended
          .completeOnTimeout(false, RESERVATION_TIME.toMillis(), TimeUnit.MILLISECONDS)
          .thenRun(() -> free(this));
    }
  }

  /**
   * Reserves bytes for a receive call, in the order of the requests. The result is empty if no
   * bytes become free within a second.
   */
  public CompletableFuture<Optional<Reservation>> reserve(int messages) {
    Request request = new Request(messages, new CompletableFuture<>());
    synchronized (this) {
      waiting.removeIf(earlier -> earlier.result().isDone());
      waiting.addLast(request);
    }
    grant();
    return request
        .result()
        .completeOnTimeout(Optional.empty(), MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Grants waiting requests. Completes them outside the lock, because that starts their calls. */
  private void grant() {
    List<Runnable> grants = new ArrayList<>();
    synchronized (this) {
      while (!waiting.isEmpty() && usedBytes + reservedBytes < maxBytes) {
        Request request = waiting.removeFirst();
        long bytes =
            Math.min(maxBytes / MIN_CONCURRENT_CALLS, maxBytes - usedBytes - reservedBytes);
        int messages = (int) Math.max(1, Math.min(request.messages(), bytes / expectedSize));
        Reservation reservation = new Reservation(messages, messages * expectedSize);
        reservedBytes += reservation.bytes;
        grants.add(() -> {
          reservation.expireLater();
          if (!request.result().complete(Optional.of(reservation))) {
            reservation.end();
          }
        });
      }
    }
    grants.forEach(Runnable::run);
  }

  private void free(Reservation reservation) {
    synchronized (this) {
      reservedBytes -= reservation.bytes;
    }
    grant();
  }

  /** Returns whether further messages must be refused. */
  public synchronized boolean isExhausted() {
    return usedBytes >= maxBytes;
  }

  /**
   * Decodes the messages of a response until the budget is exhausted. All later ones are refused,
   * and have no body. The caller must release them all.
   */
  public List<MessageViewImpl> decode(List<Message> messages, @Nullable MessageQueueImpl queue) {
    List<MessageViewImpl> views = new ArrayList<>();
    boolean refusing = false;
    try {
      synchronized (decoding) {
        for (Message message : messages) {
          refusing = refusing || (isExhausted() && areOrdered(messages));
          MessageViewImpl view =
              StoreTime.decode(refusing ? withoutBody(message) : limited(message), queue);
          if (refusing) {
            refuse(view, message);
          } else {
            accept(view, view.getBody().remaining(), views.isEmpty());
          }
          views.add(view);
        }
      }
      return views;
    } catch (RuntimeException | Error failure) {
      release(views);
      throw failure;
    }
  }

  /** An unordered delivery must not return, because the broker would move it to the retry topic. */
  private static boolean areOrdered(List<Message> messages) {
    return messages.stream()
        .flatMap(it -> ReceiptHandle.parse(it.getSystemProperties().getReceiptHandle()).stream())
        .allMatch(ReceiptHandle::ordered);
  }

  /** Keeps the client from decompressing a body that is too large or damaged. */
  private Message limited(Message message) {
    if (maxBodyBytes == UNLIMITED
        || message.getSystemProperties().getBodyEncoding() != Encoding.GZIP) {
      return message;
    }
    return CompressedBodies.check(message.getBody().toByteArray(), maxBodyBytes)
        .map(mark ->
            message.toBuilder()
                .putUserProperties(CompressedBodies.MARK, mark)
                .setSystemProperties(
                    message.getSystemProperties().toBuilder().setBodyEncoding(Encoding.IDENTITY))
                .build())
        .orElse(message);
  }

  private static Message withoutBody(Message message) {
    return message.toBuilder()
        .clearBody()
        .setSystemProperties(
            message.getSystemProperties().toBuilder()
                .clearBodyDigest()
                .setBodyEncoding(Encoding.IDENTITY))
        .build();
  }

  /** Counts a body until its message is released. Each response halves the expected size. */
  private synchronized void accept(MessageView message, int size, boolean isNewResponse) {
    if (maxBytes != UNLIMITED) {
      refused.remove(message);
      acceptedBytes.put(message, size);
      usedBytes += size;
      expectedSize = Math.max(Math.max(1, size), isNewResponse ? expectedSize / 2 : expectedSize);
    }
  }

  private synchronized void refuse(MessageView view, Message message) {
    refused.put(view, message);
  }

  /** Returns whether a message that is not released yet was refused. */
  public synchronized boolean isRefused(MessageView message) {
    return refused.containsKey(message);
  }

  /** Returns a copy of a refused message with its body, which the budget does not count. */
  public MessageView withBody(MessageView message) {
    return StoreTime.decode(limited(encoded(message)), null);
  }

  private synchronized Message encoded(MessageView message) {
    return requireNonNull(refused.get(message));
  }

  /** Accepts a refused message if bytes have become free, and returns a copy with its body. */
  public Optional<MessageView> acceptRefused(MessageView message) {
    synchronized (decoding) {
      if (isExhausted()) {
        return Optional.empty();
      }
      MessageView complete = withBody(message);
      accept(message, complete.getBody().remaining(), false);
      return Optional.of(complete);
    }
  }

  /** Forgets messages. Ignores those that are unknown or already released. */
  public void release(List<? extends MessageView> messages) {
    synchronized (this) {
      for (MessageView message : messages) {
        refused.remove(message);
        usedBytes -= Objects.requireNonNullElse(acceptedBytes.remove(message), 0);
      }
    }
    grant();
  }
}
