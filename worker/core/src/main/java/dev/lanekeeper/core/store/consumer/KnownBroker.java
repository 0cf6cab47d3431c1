package dev.lanekeeper.core.store.consumer;

import java.time.Instant;
import java.util.Optional;

/**
 * A broker that has served a topic of a consumer group. Immutable.
 *
 * @param name the broker's name, which its replicas share
 * @param missingSince when a worker noticed that the broker had left the topic's route
 */
public record KnownBroker(String topic, String name, Optional<Instant> missingSince) {

  public boolean isMissing() {
    return missingSince.isPresent();
  }
}
