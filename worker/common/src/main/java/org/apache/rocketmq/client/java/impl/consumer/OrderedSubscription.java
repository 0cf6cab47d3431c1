package org.apache.rocketmq.client.java.impl.consumer;

import apache.rocketmq.v2.Settings;
import org.jspecify.annotations.NullMarked;

/**
 * Adds a request for ordered delivery to a consumer's settings. A RocketMQ proxy falls back on the
 * consumer's settings while it cannot read the consumer group's configuration from a broker.
 * Without this request, the proxy would deliver messages unordered, and at most 17 times (see
 * RocketMQ's {@code GrpcClientSettingsManager}).
 *
 * <p>Lanekeeper's consumers extend those of the RocketMQ client, because the client's builders
 * cannot request ordered delivery. They are in the client's package because their superclasses are
 * not public.
 */
@NullMarked
final class OrderedSubscription {
  /** Matches the 10,000 retries that the {@code doctor} command recommends for a consumer group. */
  private static final int MAX_ATTEMPTS = 10_001;

  private OrderedSubscription() {}

  static Settings addTo(Settings settings) {
    Settings.Builder ordered = settings.toBuilder();
    ordered.getSubscriptionBuilder().setFifo(true);
    ordered.getBackoffPolicyBuilder().setMaxAttempts(MAX_ATTEMPTS);
    return ordered.build();
  }
}
