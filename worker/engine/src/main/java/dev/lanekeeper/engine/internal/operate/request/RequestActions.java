package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.process.BatchLimits;
import dev.lanekeeper.core.process.Redrives;
import org.jdbi.v3.core.Jdbi;

/**
 * Provides the action that executes each kind of operator request, such as a redrive. Thread-safe.
 */
public final class RequestActions {
  private final ItemAction redrive;
  private final ItemAction replay;
  private final ItemAction reconcile;
  private final BatchLimits batchLimits;

  /**
   * Creates the actions. {@code decoder} and {@code handler} must be the ones that {@code redrives}
   * uses.
   */
  public RequestActions(Jdbi jdbi, Redrives redrives, Decoder decoder, MessageHandler handler) {
    this.redrive = new RedriveAction(jdbi, redrives);
    this.replay = new ReplayAction(jdbi, redrives);
    this.reconcile = new ReconcileAction(jdbi, decoder, handler);
    this.batchLimits = redrives.batchLimits();
  }

  BatchLimits batchLimits() {
    return batchLimits;
  }

  ItemAction of(Request.Kind kind) {
    return switch (kind) {
      case REDRIVE, AUTOMATIC_REDRIVE -> redrive;
      case REPLAY -> replay;
      case RECONCILE -> reconcile;
    };
  }
}
