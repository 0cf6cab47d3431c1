package dev.lanekeeper.worker.operate;

import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.KnownBroker;
import dev.lanekeeper.core.store.consumer.KnownBrokers;
import dev.lanekeeper.engine.internal.operate.Action;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.OperatorActions;
import java.util.List;
import org.jdbi.v3.core.Jdbi;

/**
 * Lists and retires the brokers that have served a consumer group. Workers record these brokers in
 * the database, and mark those that disappear as missing. Thread-safe.
 */
public final class BrokerOperations {
  private final KnownBrokers brokers = new KnownBrokers();
  private final OperatorActions actions = new OperatorActions();
  private final Jdbi jdbi;
  private final String consumerGroup;

  public BrokerOperations(Jdbi jdbi, String consumerGroup) {
    this.jdbi = jdbi;
    this.consumerGroup = consumerGroup;
  }

  /** Returns the brokers of all topics, as the workers last saw them. */
  public List<KnownBroker> list() {
    return jdbi.withHandle(handle -> brokers.list(handle, consumerGroup));
  }

  /**
   * Retires a broker, so that workers no longer expect it to return, and records the decision. The
   * broker need not be marked as missing, because only a running worker can set that mark.
   *
   * @throws NotPossibleException if the broker is not known
   */
  public void retire(String topic, String broker, Operator operator) {
    jdbi.useTransaction(handle -> {
      NotPossibleException.unless(
          brokers.retire(handle, consumerGroup, topic, broker),
          "topic " + topic + " has no known broker " + broker + "; see 'worker.jar brokers list'");
      actions.record(
          handle,
          new GroupKey(consumerGroup, topic, ""),
          Action.RETIRE_BROKER,
          new Operator(operator.author(), broker + ": " + operator.reason()),
          0);
    });
  }
}
