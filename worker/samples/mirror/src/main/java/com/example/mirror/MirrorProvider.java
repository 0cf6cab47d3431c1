package com.example.mirror;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.MessageHandler;
import java.util.Set;

/** Lets the worker find the handler. META-INF/services names this class. */
public final class MirrorProvider implements HandlerProvider {

  @Override
  public String name() {
    return "mirror"; // Selected with --handler mirror.
  }

  @Override
  public Set<String> types() {
    return Set
        .of(); // The provider declares no message types, so its handler receives every message and
    // must be the worker's only handler.
  }

  @Override
  public int apiVersion() {
    return API_VERSION; // Always return API_VERSION.
  }

  @Override
  public MessageHandler create() {
    return new MirrorHandler(); // Read settings and open clients here.
  }
}
