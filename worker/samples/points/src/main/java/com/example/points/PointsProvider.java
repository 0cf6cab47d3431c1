package com.example.points;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.MessageHandler;
import java.util.Set;

/** Lets the worker find the handler. META-INF/services names this class. */
public final class PointsProvider implements HandlerProvider {

  @Override
  public String name() {
    return "points"; // Selected with --handler points.
  }

  @Override
  public Set<String> types() {
    return Set.of(PointsHandler.COMPLETED, PointsHandler.REFUNDED);
  }

  @Override
  public int apiVersion() {
    return API_VERSION; // Always return API_VERSION.
  }

  @Override
  public MessageHandler create() {
    return new PointsHandler(); // Open clients here. For settings, override configure.
  }
}
