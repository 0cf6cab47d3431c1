package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.engine.internal.store.consumer.Admission;
import dev.lanekeeper.engine.internal.store.consumer.Condition;
import dev.lanekeeper.engine.internal.telemetry.LogEvent;
import org.jdbi.v3.core.Jdbi;

/** Prepares a worker whose rules agree with those of all others, and logs why a worker waits. */
record AdmissionSteps(Jdbi jdbi, ConsumerDefinition consumer, Pipeline pipeline)
    implements Admission.Listener {

  @Override
  public void waits(Condition disagreement) {
    LogEvent.RULES_DIFFER.line().log("this worker waits. {}", disagreement.detail());
  }

  @Override
  public void admitted(boolean hasWaited) {
    WorkerRules.record(jdbi, consumer.consumerGroup(), pipeline.keyRules(), consumer.spelling());
    pipeline.processing().heldMessages().regroupParkedQueues();
    if (hasWaited) {
      LogEvent.RULES_AGREE.line().log("the workers with other rules are gone: this one receives");
    }
  }
}
