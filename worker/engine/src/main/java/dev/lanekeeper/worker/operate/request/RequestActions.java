package dev.lanekeeper.worker.operate.request;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.worker.message.Decoder;
import dev.lanekeeper.worker.process.Processing;
import org.jdbi.v3.core.Jdbi;

/**
 * The handler and settings with which a process executes operator requests, such as redrives.
 * Thread-safe.
 */
public final class RequestActions {
  private final ItemAction redrive;
  private final ItemAction replay;
  private final ItemAction reconcile;

  /**
   * Creates the actions. The decoder and the handler must be the ones that {@code processing} uses.
   */
  public RequestActions(Jdbi jdbi, Processing processing, Decoder decoder, MessageHandler handler) {
    this.redrive = new RedriveAction(jdbi, processing.heldMessages());
    this.replay = new ReplayAction(jdbi, processing.deadLetters());
    this.reconcile = new ReconcileAction(jdbi, decoder, handler);
  }

  ItemAction of(Request.Kind kind) {
    return switch (kind) {
      case REDRIVE, AUTOMATIC_REDRIVE -> redrive;
      case REPLAY -> replay;
      case RECONCILE -> reconcile;
    };
  }
}
