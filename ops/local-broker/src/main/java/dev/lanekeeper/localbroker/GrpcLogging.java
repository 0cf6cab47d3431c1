package dev.lanekeeper.localbroker;

import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Raises the level of java.util.logging, so that gRPC does not log a stack trace for each client
 * that disconnects.
 */
final class GrpcLogging {
  private static final Logger ROOT = Logger.getLogger("");

  private GrpcLogging() {}

  static void suppressInfoLogs() {
    ROOT.setLevel(Level.WARNING);
  }
}
