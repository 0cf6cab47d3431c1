package dev.lanekeeper.testing;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.KeyRules;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.request.ItemResult;
import dev.lanekeeper.engine.internal.operate.request.Request;
import dev.lanekeeper.engine.internal.operate.request.RequestActions;
import dev.lanekeeper.engine.internal.operate.request.RequestClient;
import dev.lanekeeper.engine.internal.operate.request.RequestItem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Executes requests with the handler of a {@link ProcessingFixture}. */
public final class TestRequests {
  private TestRequests() {}

  /** Returns actions for redrives and replays. */
  public static RequestActions actions(ProcessingFixture fixture) {
    return actions(fixture, (_, _) -> Optional.empty());
  }

  /** Returns actions that reconcile effects with the given handler. */
  public static RequestActions actions(ProcessingFixture fixture, MessageHandler handler) {
    return new RequestActions(
        fixture.database().jdbi(),
        fixture.processing().redrives(),
        new Decoder(ProcessingFixture.CONSUMER_GROUP, KeyRules.DEFAULT),
        handler);
  }

  /** Returns a client that executes its requests itself. */
  public static RequestClient localClient(ProcessingFixture fixture) {
    return new RequestClient(
        fixture.database(), ProcessingFixture.CONSUMER_GROUP, true, () -> actions(fixture));
  }

  /** Redrives one parked group. */
  public static ItemResult redrive(ProcessingFixture fixture, String group, Operator operator)
      throws InterruptedException {
    BlockedGroup parked =
        new BlockedGroups(fixture.database().reading())
            .parked(ProcessingFixture.key(group))
            .orElseThrow();
    List<ItemResult> results = new ArrayList<>();
    try (RequestClient client = localClient(fixture)) {
      client
          .submit(
              Request.of(Request.Kind.REDRIVE, operator, Request.Limits.NONE),
              List.of(RequestItem.of(parked)))
          .await(results::add);
    }
    return results.get(0);
  }
}
