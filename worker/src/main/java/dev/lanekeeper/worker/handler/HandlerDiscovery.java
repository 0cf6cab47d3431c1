package dev.lanekeeper.worker.handler;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.Suggestion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds handlers by name: built in, in jars or in source files. It owns their class loaders. Not
 * thread-safe.
 */
final class HandlerDiscovery implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(HandlerDiscovery.class);

  private final List<HandlerCandidate> candidates = new ArrayList<>();
  private final Map<JarSet, LoadedCode> jarSets = new LinkedHashMap<>();
  private final List<LoadedCode> opened = new ArrayList<>();

  HandlerDiscovery(List<HandlerProvider> builtIn) {
    builtIn.forEach(provider -> candidates.add(HandlerCandidate.of(provider, Optional.empty())));
  }

  /**
   * Adds a jar or a folder of jars, with handlers or with the libraries of a source file.
   *
   * @throws ProgramException if the path is invalid, or a provider cannot be loaded
   */
  void add(Path path) {
    JarSet jars = JarSet.of(path);
    LoadedCode code = jars.load();
    opened.add(code);
    jarSets.put(jars, code);
    try {
      for (HandlerProvider provider :
          ServiceLoader.load(HandlerProvider.class, code.classLoader())) {
        candidates.add(HandlerCandidate.of(provider, Optional.of(code)));
      }
    } catch (ServiceConfigurationError | LinkageError | RuntimeException failure) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "--handlers-path %s: a handler is broken: %s",
              jars.origin(),
              reason(failure)),
          failure);
    }
  }

  /** Searches jars for handlers, which loads their classes. */
  private static Stream<HandlerCandidate> handlerClasses(JarSet jars, LoadedCode code) {
    return jars.classNames().stream()
        .flatMap(name -> {
          try {
            return HandlerClass.find(name, code.classLoader()).stream();
          } catch (LinkageError | SecurityException unusable) {
            return Stream.empty(); // Libraries have classes for optional dependencies.
          }
        })
        .filter(HandlerClass::isHandler)
        .map(handler -> handler.candidate(code));
  }

  /** Describes a failure with its cause, because ServiceLoader's message only names the class. */
  private static String reason(Throwable failure) {
    Throwable cause = failure.getCause();
    return HandlerCandidate.reason(failure)
        + (cause == null ? "" : ": " + HandlerCandidate.reason(cause));
  }

  /**
   * Returns the handler of the source file, the provider or else the class that has the given name.
   *
   * @throws ProgramException when there is none, or more than one
   */
  HandlerCandidate choose(String name) {
    Optional<HandlerSource> source = HandlerSource.named(name);
    if (source.isPresent()) {
      HandlerCandidate compiled = source.get().compile(List.copyOf(jarSets.keySet()));
      compiled.code().ifPresent(opened::add);
      return compiled;
    }

    List<HandlerCandidate> named =
        candidates.stream().filter(handler -> handler.name().equals(name)).toList();
    if (named.isEmpty()) {
      named = classesNamed(name);
    }
    if (named.isEmpty()) {
      List<HandlerCandidate> known = known();
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "--handler %s: there is no such handler; found: %s%s",
              name,
              list(known),
              adviceForUnknown(name, known)));
    }
    if (named.size() > 1) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "--handler %s: several have this name: %s; leave only one under --handlers-path",
              name,
              list(named)));
    }
    return named.getFirst();
  }

  private String adviceForUnknown(String name, List<HandlerCandidate> known) {
    Optional<HandlerSource> source = HandlerSource.meantBy(name);
    if (source.isPresent()) {
      return "; did you mean '" + source.get().file() + "'?";
    }
    for (LoadedCode code : jarSets.values()) {
      if (!anyIsFrom(code, known)) {
        return String.format(
            Locale.ROOT,
            "; no handler found in %s: a jar needs a class that implements MessageHandler and runs on this Java version, or must list its provider in META-INF/services/%s",
            code.origin(),
            HandlerProvider.class.getName());
      }
    }
    return Suggestion.didYouMean(name, known.stream().map(HandlerCandidate::name).toList());
  }

  private static boolean anyIsFrom(LoadedCode code, List<HandlerCandidate> handlers) {
    return handlers.stream().anyMatch(handler -> handler.code().equals(Optional.of(code)));
  }

  private List<HandlerCandidate> classesNamed(String name) {
    List<HandlerCandidate> found = new ArrayList<>();
    try {
      for (LoadedCode code : jarSets.values()) {
        HandlerClass.find(name, code.classLoader())
            .ifPresent(type -> found.add(type.candidate(code)));
      }
    } catch (LinkageError broken) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION, "--handler " + name + ": " + reason(broken), broken);
    }
    return found;
  }

  /** Returns the providers' handlers, and the handler classes of the jars without a provider. */
  private List<HandlerCandidate> known() {
    List<HandlerCandidate> known = new ArrayList<>(candidates);
    jarSets.forEach((jars, code) -> {
      if (!anyIsFrom(code, candidates)) {
        handlerClasses(jars, code).forEach(known::add);
      }
    });
    return known;
  }

  static String list(List<HandlerCandidate> handlers) {
    return handlers.stream().map(HandlerCandidate::label).collect(Collectors.joining(", "));
  }

  @Override
  public void close() {
    for (LoadedCode code : opened) {
      try {
        code.classLoader().close();
      } catch (IOException failure) {
        log.warn("cannot close {}: {}", code.origin(), failure.getMessage());
      }
    }
  }
}
