package dev.lanekeeper.benchmark.environment;

import java.util.Map;

/** The content of a message that the benchmark sends. */
public interface Event {
  String messageGroup();

  String tag();

  /** Returns the CloudEvents attributes. */
  Map<String, String> properties();

  byte[] body();
}
