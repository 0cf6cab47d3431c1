package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.engine.Operations;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.request.Request;
import dev.lanekeeper.engine.internal.operate.request.RequestClient;
import dev.lanekeeper.engine.internal.operate.request.RequestItem;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.store.blocked.BlockedGroup;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jdbi.v3.core.Jdbi;

/**
 * Runs the operator actions of the public API with the same code as the commands of {@code
 * worker.jar}. Thread-safe.
 */
record EngineOperations(EngineConsumer consumer, Operator operator, UnaryOperator<String> spelling)
    implements Operations {
  @Override
  public void pause() {
    run(
        jdbi ->
            new ConsumerOperations(jdbi)
                .pause(consumer.consumerGroup(), operator, Optional.empty()));
  }

  @Override
  public void resume() {
    run(jdbi -> new ConsumerOperations(jdbi).resume(consumer.consumerGroup(), operator));
  }

  @Override
  public void pauseGroup(String messageGroup) {
    run(jdbi -> new GroupOperations(jdbi).pause(key(messageGroup), operator));
  }

  @Override
  public void resumeGroup(String messageGroup) {
    run(jdbi -> new GroupOperations(jdbi).resume(key(messageGroup), operator));
  }

  @Override
  public void skipHead(String messageGroup) {
    run(jdbi -> new GroupOperations(jdbi).skipHead(key(messageGroup), operator));
  }

  @Override
  public boolean redrive(String messageGroup) throws InterruptedException {
    return ApiFailures.call(spelling, () -> redrive(consumer.database(), key(messageGroup)));
  }

  private boolean redrive(SqlDatabase database, GroupKey key) throws InterruptedException {
    BlockedGroups groups = new BlockedGroups(database.reading());
    BlockedGroup group =
        groups.parked(key).orElseThrow(() -> new NotPossibleException(key + " is not parked"));
    try (RequestClient client =
        new RequestClient(
            database,
            key.consumerGroup(),
            false,
            () -> consumer.pipeline(UnaryOperator.identity(), Listeners.of()).actions())) {
      client
          .submit(
              Request.of(Request.Kind.REDRIVE, operator, Request.Limits.NONE),
              List.of(RequestItem.of(group)))
          .await(result -> {});
    }
    return groups.parked(key).isEmpty();
  }

  private void run(Consumer<Jdbi> action) {
    ApiFailures.run(spelling, () -> action.accept(consumer.database().jdbi()));
  }

  private GroupKey key(String messageGroup) {
    return new GroupKey(consumer.consumerGroup(), consumer.topic(), messageGroup);
  }
}
