package com.example.points;

import dev.lanekeeper.api.HandlerContext;
import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.HandlerSettings;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.Outbox;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Set;

/** Gives the handler a short name and its types. META-INF/services names this class. */
public final class PointsProvider implements HandlerProvider {
  private HandlerContext context;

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
  public void initialize(HandlerContext context) {
    this.context = context;
  }

  @Override
  public MessageHandler create() {
    return new PointsHandler(
        context.get(HandlerSettings.class),
        context.get(Outbox.class),
        context.get(MeterRegistry.class));
  }
}
