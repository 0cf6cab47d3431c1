package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.program.Listeners;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.worker.config.ProcessOptions;
import dev.lanekeeper.worker.consumer.ConsumerRules;
import dev.lanekeeper.worker.fault.FaultPoints;
import dev.lanekeeper.worker.message.Decoder;
import dev.lanekeeper.worker.observe.EventLog;
import dev.lanekeeper.worker.observe.OutageLog;
import dev.lanekeeper.worker.process.Processing;
import dev.lanekeeper.worker.receive.CircuitBreaker;
import dev.lanekeeper.worker.store.Dialect;
import dev.lanekeeper.worker.trace.MessageTraces;
import java.time.Duration;

/** Puts together the processing of messages in an operator's process, as a worker does. */
public final class OperatorProcessing {
  private static final Duration OUTAGE_THRESHOLD = Duration.ofSeconds(10);

  private OperatorProcessing() {}

  public static Processing processing(
      Database database, MessageHandler handler, ProcessOptions process, String consumerGroup) {
    ConsumerRules rules = process.operatorRules(database, consumerGroup);
    return Processing.of(
        database.jdbi(),
        Dialect.of(database.engine()),
        new Decoder(consumerGroup, rules.keys()),
        handler,
        process.rules(consumerGroup, handler, rules.sequences()),
        Listeners.of(
            new EventLog(
                new CircuitBreaker(
                    CircuitBreaker.Side.SETTLING,
                    OUTAGE_THRESHOLD,
                    System::nanoTime,
                    new OutageLog()))),
        MessageTraces.OFF,
        FaultPoints.ofThisProcess());
  }
}
