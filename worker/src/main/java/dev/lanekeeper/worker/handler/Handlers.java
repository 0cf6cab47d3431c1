package dev.lanekeeper.worker.handler;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.broker.BoundedClose;
import dev.lanekeeper.common.output.DurationText;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The handlers of this process, selected by name from the built-in ones and the user's jars. The
 * owner must close this object after the last message. Not thread-safe, but {@link #handler}
 * returns a thread-safe handler.
 */
public final class Handlers implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Handlers.class);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final List<URLClassLoader> classLoaders = new ArrayList<>();
  private final Map<HandlerCandidate, MessageHandler> selected = new LinkedHashMap<>();
  private final MessageHandler handler;

  /**
   * Discovers, selects and creates the handlers.
   *
   * @param builtIn the worker's own handlers
   * @param paths jars or folders of jars, each of which gets its own class loader
   * @param names providers, classes or source files; at least one, and duplicates are ignored
   * @throws dev.lanekeeper.common.ProgramException if a path, name or handler is invalid
   */
  public Handlers(List<HandlerProvider> builtIn, List<Path> paths, List<String> names) {
    try {
      HandlerDiscovery discovery = new HandlerDiscovery(builtIn);
      ClassLoader shared = new SharedClassLoader(Handlers.class.getClassLoader());
      for (Path path : paths) {
        JarSet jars = JarSet.of(path);
        URLClassLoader classLoader = jars.classLoader(shared);
        classLoaders.add(classLoader);
        discovery.add(jars, classLoader);
      }
      List<HandlerCandidate> found =
          names.stream()
              .distinct()
              .map(
                  name ->
                      HandlerSource.named(name)
                          .map(source -> source.compile(shared))
                          .orElseGet(() -> discovery.choose(name)))
              .toList();
      found.forEach(candidate -> selected.put(candidate, candidate.create()));
      this.handler = selected.size() == 1 ? singleHandler() : RoutedHandler.of(selected);
    } catch (RuntimeException failure) {
      close();
      throw failure;
    }
  }

  /** Returns the names by which other processes recognize handlers: files have no folder. */
  public static List<String> recordedNames(List<String> names) {
    return names.stream()
        .map(
            name ->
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

  /** Describes the selected handlers and their origins. */
  public String description() {
    return selected.entrySet().stream()
        .map(entry -> entry.getKey().label(entry.getValue().isIdempotent() ? ", idempotent" : ""))
        .collect(Collectors.joining(", "));
  }

  /** Closes the handlers that are {@link AutoCloseable}, and then their class loaders. */
  @Override
  public void close() {
    selected.forEach(
        (candidate, handler) -> {
          if (handler instanceof AutoCloseable closeable
              && !BoundedClose.close(() -> close(candidate, closeable), CLOSE_TIMEOUT)) {
            log.warn(
                "{} did not close within {}; the worker does not wait for it",
                candidate,
                DurationText.of(CLOSE_TIMEOUT));
          }
        });
    for (URLClassLoader classLoader : classLoaders) {
      try {
        classLoader.close();
      } catch (IOException failure) {
        log.warn("{}: {}", classLoader.getName(), failure.getMessage());
      }
    }
  }

  private static void close(HandlerCandidate candidate, AutoCloseable closeable) {
    try {
      closeable.close();
      log.info("{} is closed", candidate);
    } catch (Exception | LinkageError failure) {
      log.warn("{} failed to close: {}", candidate, String.valueOf(failure));
    }
  }
}
