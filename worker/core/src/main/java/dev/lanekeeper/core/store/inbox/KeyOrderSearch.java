package dev.lanekeeper.core.store.inbox;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.core.message.MessageKeys;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.DigestId;
import dev.lanekeeper.core.store.IncomingMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * Searches the inbox for an event id that consists of the same RocketMQ keys as a message's id, but
 * in a different order. Only consumer groups that were first used with an earlier Lanekeeper
 * version need this to detect duplicates, because for newer consumer groups the keys are sorted
 * before they form the id. Not thread-safe; an instance runs one search.
 */
final class KeyOrderSearch {
  /**
   * The maximum number of keys whose permutations are tried in one query. With more keys, the
   * search builds the id key by key, following only prefixes that exist in the inbox.
   */
  private static final int MAX_PERMUTED_KEYS = 4;

  private static final String FIND_ANY =
      """
      select event_id
        from inbox
       where consumer_group = :consumer_group and source = :source
         and event_id in (<ids>)
         and event_id != :event_id
      """;

  private static final String FIND_IN_RANGE =
      """
      select event_id
        from inbox
       where consumer_group = :consumer_group and source = :source
         and event_id between :lowest and :highest
         and event_id != :event_id
       fetch first 1 row only
      """;

  private final Handle handle;
  private final Message message;

  private KeyOrderSearch(Handle handle, Message message) {
    this.handle = handle;
    this.message = message;
  }

  /**
   * Returns the dedup key under which the inbox has the same event, if any. Runs a query only if
   * the event id consists of several keys that were left in the producer's order.
   */
  static Optional<DedupKey> find(Handle handle, IncomingMessage incoming) {
    if (!incoming.decoded().hasUnsortedKeys()) {
      return Optional.empty();
    }
    DedupKey own = incoming.dedupKey();
    return new KeyOrderSearch(handle, incoming.message())
        .search("", MessageKeys.split(own.id()))
        .map(id -> new DedupKey(own.source(), id));
  }

  /**
   * Returns the digest that the event has left in any order of its keys. The caller has already
   * searched the inbox, so an event that expires meanwhile is not missed.
   */
  static Optional<KnownMessage> findDigest(Handle handle, IncomingMessage incoming) {
    if (!incoming.decoded().hasUnsortedKeys()) {
      return Optional.empty();
    }
    DigestId id = DigestId.ofAnyOrder(incoming.message().consumerGroup(), incoming.dedupKey());
    return Optional.ofNullable(new Digests().findAll(handle, List.of(id)).get(id))
        .map(digest -> KnownMessage.expired(incoming.dedupKey(), digest));
  }

  private Optional<String> search(String prefix, List<String> keys) {
    if (keys.size() <= MAX_PERMUTED_KEYS) {
      return query(FIND_ANY)
          .bindList("ids", permutations(prefix, keys).toList())
          .mapTo(String.class)
          .findFirst();
    }
    return keys.stream()
        .distinct()
        .filter(key -> hasIdWithPrefix(prefix + key))
        .flatMap(key -> search(prefix + key + " ", without(keys, key)).stream())
        .findFirst();
  }

  /**
   * Returns whether the inbox has an id that starts with the given keys and a space. The prefix
   * search is a range that ends at "!", the character after the space in byte order.
   */
  private boolean hasIdWithPrefix(String keys) {
    return query(FIND_IN_RANGE)
        .bind("lowest", keys + " ")
        .bind("highest", keys + "!")
        .mapTo(String.class)
        .findOne()
        .isPresent();
  }

  private Query query(String sql) {
    return Columns.bindKey(handle.createQuery(sql), message.consumerGroup(), message.dedupKey());
  }

  private static Stream<String> permutations(String prefix, List<String> keys) {
    return keys.size() == 1
        ? Stream.of(prefix + keys.getFirst())
        : keys.stream().flatMap(key -> permutations(prefix + key + " ", without(keys, key)));
  }

  private static List<String> without(List<String> keys, String key) {
    List<String> rest = new ArrayList<>(keys);
    rest.remove(key);
    return rest;
  }
}
