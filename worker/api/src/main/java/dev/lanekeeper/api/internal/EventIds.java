package dev.lanekeeper.api.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Chooses the ids of outgoing events that have none. On the thread of a handler, an id is derived
 * from the incoming message. If a restored database handles that message again, it therefore sends
 * duplicates instead of new events. Elsewhere ids are random. Thread-safe.
 *
 * <p>The incoming message is bound to the thread, because a framework can send on the handler's
 * behalf without knowing that message.
 */
public final class EventIds {
  private static final ThreadLocal<Cause> CAUSE = new ThreadLocal<>();

  private EventIds() {}

  /**
   * An incoming message and the events that it has caused so far.
   *
   * @param counts the number of events of each kind
   */
  private record Cause(
      Message message, String fingerprint, Map<List<String>, Integer> counts, Set<String> ids) {}

  /**
   * Derives the ids on this thread from a message, until {@link #clear} is called.
   *
   * @param fingerprint the message's fingerprint, which distinguishes messages with a reused id
   */
  public static void deriveFrom(Message message, String fingerprint) {
    CAUSE.set(new Cause(message, fingerprint, new HashMap<>(), new HashSet<>()));
  }

  public static void clear() {
    CAUSE.remove();
  }

  /**
   * Returns the id for the next event. Events are counted separately for each topic, group and
   * type, so the order of unrelated sends does not matter. Consumers store these ids, so their
   * derivation must not change.
   */
  public static String next(String topic, String messageGroup, String type) {
    Cause cause = CAUSE.get();
    if (cause == null) {
      return UUID.randomUUID().toString();
    }
    List<String> kind = List.of(topic, messageGroup, type);
    List<String> parts = new ArrayList<>(kind);
    parts.add(Integer.toString(cause.counts().merge(kind, 1, Integer::sum)));
    parts.add(cause.message().consumerGroup());
    parts.add(cause.message().dedupKey().source());
    parts.add(cause.message().dedupKey().id());
    parts.add(cause.fingerprint());
    String id = of(parts);
    cause.ids().add(id);
    return id;
  }

  /** Returns whether this thread is handling a message. */
  public static boolean hasCause() {
    return CAUSE.get() != null;
  }

  /** Returns whether the id was derived from the message that this thread is handling. */
  public static boolean isDerived(String id) {
    Cause cause = CAUSE.get();
    return cause != null && cause.ids().contains(id);
  }

  /** Returns a UUID that depends only on the given texts. */
  public static String of(List<String> parts) {
    StringBuilder name = new StringBuilder();
    parts.forEach(part -> name.append(part.length()).append(':').append(part));
    return UUID.nameUUIDFromBytes(name.toString().getBytes(UTF_8)).toString();
  }
}
