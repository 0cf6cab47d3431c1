package dev.lanekeeper.worker.handler;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.internal.SettingLookup;
import dev.lanekeeper.core.store.consumer.HandlerBuild;
import dev.lanekeeper.engine.internal.runtime.setup.ShortDigest;
import dev.lanekeeper.worker.handler.http.HttpProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The handlers of this process, selected by name from the built-in ones and the user's jars. The
 * owner must close this object after the last message. Not thread-safe, but {@link #handler}
 * returns a thread-safe handler.
 */
public final class Handlers implements AutoCloseable {
  private final HandlerDiscovery discovery;
  private final HandlerDrivers drivers = new HandlerDrivers();
  private final Map<HandlerCandidate, MessageHandler> selected = new LinkedHashMap<>();
  private final MessageHandler handler;
  private final HandlerBuild build;
  private final boolean takesOutbox;

  /**
   * Discovers, selects and creates the handlers.
   *
   * @param builtIn the worker's own handlers
   * @param paths jars or folders of jars, each of which gets its own class loader
   * @param names providers, classes or source files; at least one, and duplicates are ignored
   * @throws dev.lanekeeper.common.ProgramException if a path, name or handler is invalid
   */
  public Handlers(
      List<HandlerProvider> builtIn,
      List<Path> paths,
      List<String> names,
      HandlerResources resources) {
    this.discovery = new HandlerDiscovery(builtIn);
    try (CreationContext context = new CreationContext(resources)) {
      paths.forEach(discovery::add);
      List<HandlerCandidate> found = names.stream().distinct().map(discovery::choose).toList();
      found.stream()
          .flatMap(candidate -> candidate.code().stream())
          .distinct()
          .forEach(drivers::register);
      found.forEach(candidate -> selected.put(candidate, candidate.create(context)));
      this.takesOutbox = context.isOutboxTaken();
      this.build =
          new HandlerBuild(
              recordedNames(names), codeDigest(found), settingsDigest(found, resources.settings()));
      this.handler = selected.size() == 1 ? singleHandler() : RoutedHandler.of(selected);
    } catch (RuntimeException failure) {
      close();
      throw failure;
    }
  }

  private static String codeDigest(List<HandlerCandidate> handlers) {
    List<String> digests =
        handlers.stream()
            .flatMap(handler -> handler.code().stream())
            .map(LoadedCode::digest)
            .sorted()
            .toList();
    return digests.isEmpty() ? "" : ShortDigest.of(digests);
  }

  private static String settingsDigest(List<HandlerCandidate> handlers, SettingLookup settings) {
    List<String> values = new ArrayList<>();
    new TreeMap<>(settings.valuesRead()).forEach((name, value) -> values.add(name + "=" + value));
    for (HandlerCandidate handler : handlers) {
      if (handler.provider() instanceof HttpProvider http) {
        values.add(http.destination());
      }
    }
    return ShortDigest.of(values);
  }

  /** Returns the names by which other processes recognize handlers: files have no folder. */
  public static List<String> recordedNames(List<String> names) {
    return names.stream()
        .map(name ->
            HandlerSource.named(name)
                .map(source -> String.valueOf(source.file().getFileName()))
                .orElse(name))
        .toList();
  }

  private MessageHandler singleHandler() {
    return selected.values().iterator().next();
  }

  /**
   * Returns the only selected handler, or one that dispatches by message type if several were
   * selected.
   */
  public MessageHandler handler() {
    return handler;
  }

  boolean takesOutbox() {
    return takesOutbox;
  }

  public HandlerBuild build() {
    return build;
  }

  /** Returns the warnings about the handlers' jars and constructors. */
  public List<HandlerWarning> warnings() {
    return selected.keySet().stream().flatMap(HandlerCandidate::warnings).toList();
  }

  /** Describes the selected handlers, their origins and the digest of their code. */
  public String description() {
    return selected.keySet().stream()
        .map(HandlerCandidate::label)
        .collect(
            Collectors.joining(", ", "", build.code().isEmpty() ? "" : ", digest " + build.code()));
  }

  /** Closes the handlers that are {@link AutoCloseable}, and then their class loaders. */
  @Override
  public void close() {
    selected.forEach(HandlerCandidate::close);
    drivers.close();
    discovery.close();
  }
}
