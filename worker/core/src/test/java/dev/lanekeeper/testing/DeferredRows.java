package dev.lanekeeper.testing;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.deferred.DeferredMessage;
import dev.lanekeeper.core.store.deferred.DeferredMessages;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Stores deferred messages without a worker that would process them. */
public final class DeferredRows {
  private DeferredRows() {}

  public static void add(ProcessingFixture fixture, RawMessage... messages) {
    List<DeferredMessage> deferred = Stream.of(messages).map(DeferredRows::deferred).toList();
    fixture
        .database()
        .jdbi()
        .useTransaction(
            handle ->
                new DeferredMessages().add(handle, ProcessingFixture.CONSUMER_GROUP, deferred));
  }

  private static DeferredMessage deferred(RawMessage raw) {
    DedupKey key =
        new DedupKey(
            raw.properties().getOrDefault("CE_source", ""),
            raw.properties().getOrDefault("CE_id", ""));
    return new DeferredMessage(raw, key, Duration.ofSeconds(3), Duration.ZERO);
  }
}
