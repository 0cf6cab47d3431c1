package dev.lanekeeper.worker.handler;

import dev.lanekeeper.api.HandlerProvider;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The handlers of all topics of this process. Topics with the same handler names share one
 * instance. The owner must close this object after the last message. Thread-safe.
 */
public final class TopicHandlers implements AutoCloseable {
  private final List<HandlerProvider> builtIn;
  private final List<Path> paths;
  private final Map<List<String>, Handlers> loaded = new LinkedHashMap<>();

  public TopicHandlers(List<HandlerProvider> builtIn, List<Path> paths) {
    this.builtIn = builtIn;
    this.paths = paths;
  }

  /**
   * Returns the handlers of the given names, and creates them at the first call.
   *
   * @throws dev.lanekeeper.common.ProgramException if a path, name or handler is invalid
   */
  public synchronized Handlers load(List<String> names) {
    return loaded.computeIfAbsent(names, missing -> new Handlers(builtIn, paths, missing));
  }

  /** Describes the loaded handlers and their origins. */
  public synchronized String description() {
    return loaded.values().stream().map(Handlers::description).collect(Collectors.joining("; "));
  }

  @Override
  public synchronized void close() {
    loaded.values().forEach(Handlers::close);
  }
}
