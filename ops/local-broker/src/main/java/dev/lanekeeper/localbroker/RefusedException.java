package dev.lanekeeper.localbroker;

/**
 * An error that the user can fix, such as a port in use or a missing topic. Only the message is
 * shown: one line with the problem and its remedy.
 */
final class RefusedException extends Exception {
  private final int exitStatus;

  RefusedException(int exitStatus, String message) {
    super(message);
    this.exitStatus = exitStatus;
  }

  int exitStatus() {
    return exitStatus;
  }
}
