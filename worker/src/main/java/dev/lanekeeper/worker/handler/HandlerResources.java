package dev.lanekeeper.worker.handler;

import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.api.internal.SettingLookup;
import dev.lanekeeper.engine.internal.runtime.ForwardingOutbox;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

/** What a handler can take from its process. Immutable. */
public record HandlerResources(SettingLookup settings, Outbox outbox, MeterRegistry meters) {

  /** Returns resources whose outbox cannot send, and whose meters are not published. */
  public static HandlerResources detached(SettingLookup settings) {
    return new HandlerResources(settings, new ForwardingOutbox(), new SimpleMeterRegistry());
  }
}
