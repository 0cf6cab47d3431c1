package dev.lanekeeper.testing;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Deferrals;
import dev.lanekeeper.core.process.Envelope;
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
        .useTransaction(handle ->
            new DeferredMessages().add(handle, ProcessingFixture.CONSUMER_GROUP, deferred));
  }

  /** Defers delivered messages as the fixture's worker does, and returns them for an attempt. */
  public static List<Envelope> defer(ProcessingFixture fixture, RawMessage... messages) {
    List<Deferrals.Request> requests = Stream.of(messages).map(TestDelivery::toDefer).toList();
    fixture.processing().deferrals().refresh();
    fixture.processing().deferrals().store(requests, messages.length);
    List<Envelope> deferred = requests.stream().map(Deferrals.Request::envelope).toList();
    deferred.forEach(message -> message.lease().markDeferred());
    return deferred;
  }

  private static DeferredMessage deferred(RawMessage raw) {
    DedupKey key =
        new DedupKey(
            raw.properties().getOrDefault("CE_source", ""),
            raw.properties().getOrDefault("CE_id", ""));
    return new DeferredMessage(raw, key, Duration.ofSeconds(3), Duration.ZERO);
  }
}
