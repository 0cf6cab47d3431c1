package dev.lanekeeper.spring;

import dev.lanekeeper.engine.Lanekeeper;

/** A bean that changes the engine's builder after the properties and listeners were applied. */
@FunctionalInterface
public interface LanekeeperCustomizer {
  void customize(Lanekeeper.Builder builder);
}
