package dev.lanekeeper.engine.internal.consumer;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.engine.internal.fault.FaultPoints;
import dev.lanekeeper.engine.internal.message.Decoder;
import dev.lanekeeper.engine.internal.operate.request.RequestActions;
import dev.lanekeeper.engine.internal.process.ProcessListener;
import dev.lanekeeper.engine.internal.process.Processing;
import dev.lanekeeper.engine.internal.process.failure.CircuitBreaker;
import dev.lanekeeper.engine.internal.process.transaction.ProvidedTransaction;
import dev.lanekeeper.engine.internal.settings.ConsumerSettings;
import dev.lanekeeper.engine.internal.store.consumer.ConsumerRules;
import dev.lanekeeper.engine.internal.store.consumer.Rule;
import dev.lanekeeper.engine.internal.store.sql.Dialect;
import dev.lanekeeper.engine.internal.trace.MessageTraces;
import org.jdbi.v3.core.Jdbi;

/**
 * The components that decode and process a consumer's messages. They have no threads. Thread-safe.
 *
 * @param handlerJdbi the source of the transactions in which the handler runs
 */
public record Pipeline(
    ConsumerRules keyRules,
    Decoder decoder,
    Processing.Rules rules,
    Processing processing,
    RequestActions actions,
    MessageTraces traces,
    Jdbi handlerJdbi) {

  /**
   * Creates the components, with the rules that the database has recorded for the consumer group as
   * defaults.
   *
   * @param name the name under which the consumer's rows are stored
   */
  public static Pipeline create(
      EngineContext context,
      ConsumerDefinition consumer,
      String name,
      MessageHandler handler,
      ConsumerSettings settings,
      SqlDatabase database,
      Listeners<ProcessListener> listeners,
      CircuitBreaker breaker,
      FaultPoints faults,
      String workerId) {

    Jdbi jdbi = database.jdbi();
    Jdbi handlerJdbi =
        context
            .transactions()
            .map(provider -> ProvidedTransaction.jdbi(database, provider))
            .orElse(jdbi);
    ConsumerRules keyRules =
        WorkerRules.resolve(
            jdbi,
            name,
            settings.keyRules().with(Rule.TAGS, settings.filterRule()),
            consumer.spelling());
    Decoder decoder = new Decoder(name, keyRules.keys());
    Processing.Rules rules = settings.processing(name, handler, keyRules.sequences());
    MessageTraces traces = new MessageTraces(context.spans(), consumer.consumerGroup());
    Processing processing =
        Processing.of(
            jdbi,
            handlerJdbi,
            Dialect.of(database.product()),
            decoder,
            handler,
            rules,
            listeners,
            breaker,
            traces,
            faults,
            context.shared().suspects(),
            workerId,
            context::nanoTime);
    return new Pipeline(
        keyRules,
        decoder,
        rules,
        processing,
        new RequestActions(jdbi, processing, decoder, handler),
        traces,
        handlerJdbi);
  }
}
