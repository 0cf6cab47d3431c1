package dev.lanekeeper.core.store.consumer;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What one worker knows about waiting messages. Immutable.
 *
 * @param oldest the oldest unfinished message; empty if none has waited for a second
 * @param measuredAt the worker's time, from which it has computed that message's age. Empty without
 *     a message, so that the report of an idle worker does not change
 * @param view whether messages that no worker has received count too
 */
public record WaitReport(
    Optional<UnfinishedMessage> oldest, Optional<Instant> measuredAt, BrokerView view) {

  /** The report of a worker that knows of no waiting message, and does not see the broker. */
  public static final WaitReport NONE =
      new WaitReport(Optional.empty(), Optional.empty(), BrokerView.NONE);

  /**
   * Returns the oldest message, without the age that comes from a worker's clock that is ahead.
   *
   * @param writtenAt the database's time of the heartbeat with this report
   */
  public Optional<UnfinishedMessage> oldestAt(Instant writtenAt) {
    Duration lead =
        measuredAt
            .filter(writtenAt::isBefore)
            .map(time -> Duration.between(writtenAt, time))
            .orElse(Duration.ZERO);
    return oldest
        .map(message -> message.withAge(message.age().minus(lead)))
        .filter(message -> !message.age().isNegative());
  }

  ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("sees_broker", view == BrokerView.COMPLETE);
    if (view.isImpaired()) {
      json.put("broker_view", view.label());
    }
    oldest.ifPresent(message -> json.set("oldest", message.toJson()));
    measuredAt.ifPresent(time -> json.put("measured_at", time.toString()));
    return json;
  }

  static WaitReport fromJson(String consumerGroup, JsonNode json) {
    return new WaitReport(
        json.optional("oldest").map(oldest -> UnfinishedMessage.fromJson(consumerGroup, oldest)),
        json.path("measured_at").stringValueOpt().map(Instant::parse),
        view(json));
  }

  /** {@code broker_view} is stored only for the views that {@code sees_broker} cannot express. */
  private static BrokerView view(JsonNode json) {
    if (json.has("broker_view")) {
      return json.path("broker_view").asString("").equals(BrokerView.FAILING.label())
          ? BrokerView.FAILING
          : BrokerView.PARTIAL;
    }
    return json.path("sees_broker").asBoolean(false) ? BrokerView.COMPLETE : BrokerView.NONE;
  }
}
