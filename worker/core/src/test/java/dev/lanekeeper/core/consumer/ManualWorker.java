package dev.lanekeeper.core.consumer;

import java.util.List;
import org.jdbi.v3.core.Jdbi;

/** Runs the steps of a worker that is not started, in the caller's thread. */
public record ManualWorker(WorkerRuntime worker) {

  public Jdbi polling() {
    return worker.shared.polling();
  }

  public void startLossDetection() {
    worker.losses.watch.start();
  }

  public void finishLossDetection() {
    worker.losses.watch.finish();
  }

  /** Registers the worker, but keeps it out of the shared heartbeat and poll. */
  public void register() {
    worker.membership.join();
    worker.shared.leave(worker.member());
  }

  /** Returns one run of each periodic task. */
  public List<Runnable> tasks() {
    return worker.tasks().stream().map(worker.housekeeping::add).toList();
  }
}
