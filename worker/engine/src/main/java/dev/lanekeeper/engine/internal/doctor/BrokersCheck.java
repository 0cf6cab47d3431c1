package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.output.ShellCommand;
import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.admin.TopicRoute;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.core.store.consumer.KnownBroker;
import dev.lanekeeper.core.store.consumer.KnownBrokers;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports missing brokers, and explains how the failure of a broker can change the order of
 * messages. These findings never prevent a worker's start, because the messages of the remaining
 * brokers must still be consumed.
 */
record BrokersCheck(
    ProbeResult<TopicRoute> route, CheckContext checkContext, Supplier<List<KnownBroker>> known)
    implements Check {

  /**
   * Returns the brokers that have served the topic according to the database, or none if schema
   * migrations are pending.
   */
  static List<KnownBroker> recordedIn(SqlDatabase database, CheckContext checkContext) {
    return new Schema(database).pending() > 0
        ? List.of()
        : database
            .reading()
            .withHandle(handle ->
                new KnownBrokers().list(handle, checkContext.consumerName(), checkContext.topic()));
  }

  @Override
  public String name() {
    return "brokers";
  }

  @Override
  public List<Finding> examine() {
    if (route instanceof ProbeResult.Failed<TopicRoute> failed
        && failed.kind() != ClientFailure.TOPIC_NOT_FOUND) {
      return List.of(Finding.notChecked(name(), failed.reason()));
    }
    Map<String, Integer> present =
        route instanceof ProbeResult.Success<TopicRoute> given ? given.value().brokers() : Map.of();
    Stream<Finding> missing =
        known.get().stream()
            .filter(broker -> !present.containsKey(broker.name()))
            .map(this::missing);
    return Stream.concat(missing, Stream.of(describe(present))).toList();
  }

  private Finding missing(KnownBroker broker) {
    return warning(
        "broker "
            + broker.name()
            + " is missing"
            + broker.missingSince().map(time -> " since " + time).orElse(""),
        "its messages are not delivered, and newer messages of their groups can overtake them",
        "start it; if it will never return: "
            + ShellCommand.of("worker.jar brokers retire " + checkContext.databaseFlags())
                .option(CommandOption.TOPIC.toString(), checkContext.topic())
                .option(CommandOption.GROUP.toString(), checkContext.consumerGroup())
                .option(CommandOption.REASON.toString(), "TEXT")
                .operand(broker.name()));
  }

  private Finding describe(Map<String, Integer> copies) {
    if (copies.isEmpty()) {
      return Finding.notChecked(name(), "no broker serves the topic");
    }
    String brokers =
        copies.entrySet().stream()
            .map(broker ->
                broker.getKey() + " with " + CountText.of(broker.getValue() - 1, "replica"))
            .sorted()
            .collect(Collectors.joining(", "));
    if (copies.size() == 1) {
      return ok(brokers);
    }
    return note(
        brokers,
        "while a broker has no master, its groups move to the others. Messages without sequence"
            + " numbers can then be applied out of order",
        "send sequence numbers, or keep the topic on one replicated broker; see"
            + " worker/docs/clusters.md");
  }
}
