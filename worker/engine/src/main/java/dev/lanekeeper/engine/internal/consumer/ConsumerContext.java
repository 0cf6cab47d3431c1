package dev.lanekeeper.engine.internal.consumer;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.engine.internal.fault.FaultPoints;
import dev.lanekeeper.engine.internal.gate.Gate;
import dev.lanekeeper.engine.internal.receive.ReceiveSettings;
import dev.lanekeeper.engine.internal.schedule.Scheduler;
import dev.lanekeeper.engine.internal.schedule.Threads;
import dev.lanekeeper.engine.internal.settings.ConsumerSettings;
import dev.lanekeeper.engine.internal.settings.PoolSizes;
import dev.lanekeeper.engine.internal.shared.Member;
import dev.lanekeeper.engine.internal.shared.SharedDatabase;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * What all parts of one running consumer need. Immutable.
 *
 * @param settings the definition's settings, with the defaults that depend on the database
 * @param onFatal stops the consumer
 */
record ConsumerContext(
    EngineContext engine,
    ConsumerDefinition definition,
    ConsumerSettings settings,
    SqlDatabase database,
    SharedDatabase shared,
    Member member,
    Scheduler scheduler,
    Threads threads,
    Monitoring monitoring,
    FaultPoints faults,
    Consumer<Throwable> onFatal) {
  /** Returns the name under which the consumer's rows are stored. */
  String name() {
    return member.consumerGroup();
  }

  long nanoTime() {
    return engine.nanoTime();
  }

  Gate gate() {
    return member.gate();
  }

  String topic() {
    return definition.topic();
  }

  ReceiveSettings receiveSettings() {
    return settings.receiving(topic(), definition.consumerGroup());
  }

  Optional<NameServers> nameServers() {
    return settings.nameServers(engine.requireBroker());
  }

  /** Returns how many handlers can use the database at once. */
  int connections() {
    return PoolSizes.handlers(database.product(), settings.concurrency(), PoolSizes.of(settings));
  }

  /**
   * Returns a condition for one task: whether a message came or a worker changed since its last
   * call.
   */
  BooleanSupplier hasNews() {
    AtomicLong seen = new AtomicLong();
    return () -> {
      long latest = monitoring.activity.lastDelivery() + member.changes();
      return seen.getAndSet(latest) != latest;
    };
  }

  /** Like {@link #hasNews}, but also true in the turns of an idle consumer. */
  BooleanSupplier hasNewsOrTurn() {
    return hasNewsOrTurn(1);
  }

  /** Like {@link #hasNewsOrTurn()}, with turns that are at least the given calls apart. */
  BooleanSupplier hasNewsOrTurn(int minRounds) {
    BooleanSupplier hasNews = hasNews();
    AtomicLong round = new AtomicLong();
    return () ->
        hasNews.getAsBoolean() || shared.isTurnOf(member, round.incrementAndGet(), minRounds);
  }
}
