package dev.lanekeeper.worker.handler;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.internal.SettingLookup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The handlers of all topics of this process. Topics with the same handler names share one
 * instance. The owner must close this object after the last message. Thread-safe.
 */
public final class TopicHandlers implements AutoCloseable {
  private final List<HandlerProvider> builtIn;
  private final List<Path> paths;
  private final Supplier<SettingLookup> settings;
  private final Map<List<String>, Handlers> loaded = new LinkedHashMap<>();

  public TopicHandlers(
      List<HandlerProvider> builtIn, List<Path> paths, Supplier<SettingLookup> settings) {
    this.builtIn = builtIn;
    this.paths = paths;
    this.settings = settings;
  }

  /**
   * Returns the handlers of the given names, and creates them at the first call.
   *
   * @throws dev.lanekeeper.common.ProgramException if a path, name or handler is invalid
   */
  public synchronized Handlers load(List<String> names) {
    return loaded.computeIfAbsent(
        names, missing -> new Handlers(builtIn, paths, missing, settings.get()));
  }

  /**
   * Compiles or finds a handler, and creates it only if it takes settings. Does not require jars to
   * exist, because settings are often checked on another machine.
   *
   * @throws dev.lanekeeper.common.ProgramException if the handler or its settings are invalid
   */
  public void check(String name) {
    boolean hasJars = !paths.isEmpty() && paths.stream().allMatch(Files::exists);
    if (hasJars
        || HandlerSource.named(name).isPresent()
        || (paths.isEmpty() && HandlerSource.meantBy(name).isPresent())) {
      try (HandlerDiscovery discovery = new HandlerDiscovery(builtIn)) {
        paths.forEach(discovery::add);
        HandlerCandidate candidate = discovery.choose(name);
        if (candidate.takesSettings()) {
          candidate.close(candidate.create(settings.get()));
        }
      }
    }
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
