package dev.lanekeeper.worker.operate;

import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.core.store.consumer.UnfinishedMessage;
import dev.lanekeeper.engine.internal.operate.LongestWait;
import java.util.Optional;

/** Describes the oldest unfinished message, for {@code status} and the console. Stateless. */
public final class WaitText {

  private WaitText() {}

  /** Returns its age, place and group, such as "12 s, deferred, group A". */
  public static String figure(LongestWait wait) {
    return wait.age()
        .map(age ->
            wait.message()
                .map(message -> DurationText.of(age) + ", " + location(message))
                .orElse("none"))
        .orElse("unknown");
  }

  private static String location(UnfinishedMessage message) {
    boolean isInBroker = message.place() == UnfinishedMessage.Place.BROKER;
    return (isInBroker ? "in the broker" : message.place().label())
        + message.group().map(key -> ", group " + key.name()).orElse("");
  }

  /** Returns a sentence about the messages that the figure leaves out, if there are any. */
  public static Optional<String> limit(LongestWait wait) {
    return switch (wait.coverage()) {
      case BACKLOG -> Optional.empty();
      case INCOMPLETE ->
          Optional.of(
              "The broker is not seen completely, so an older message may wait there. The workers'"
                  + " logs have the reason.");
      case RECEIVED ->
          Optional.of(
              "The broker is not seen, so only received messages count. Workers read it with"
                  + " --name-server, unless they have an SQL filter.");
      case NO_WORKER -> Optional.of("The broker is not seen, because no worker reports.");
    };
  }
}
