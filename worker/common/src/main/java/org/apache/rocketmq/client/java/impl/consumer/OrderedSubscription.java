package org.apache.rocketmq.client.java.impl.consumer;

import apache.rocketmq.v2.Settings;
import org.jspecify.annotations.NullMarked;

/**
 * Adds the request for ordered delivery to a consumer's settings. A proxy uses these values while
 * it cannot read the consumer group from a broker. Its own defaults are unordered delivery and 17
 * attempts ({@code GrpcClientSettingsManager}).
 *
 * <p>Lanekeeper's consumers are in the client's package because their superclasses are not public,
 * and the client's builders have no such option.
 */
@NullMarked
final class OrderedSubscription {
  /** Matches the 10,000 retries that {@code doctor} recommends for a consumer group. */
  private static final int MAX_ATTEMPTS = 10_001;

  private OrderedSubscription() {}

  static Settings addTo(Settings settings) {
    Settings.Builder ordered = settings.toBuilder();
    ordered.getSubscriptionBuilder().setFifo(true);
    ordered.getBackoffPolicyBuilder().setMaxAttempts(MAX_ATTEMPTS);
    return ordered.build();
  }
}
