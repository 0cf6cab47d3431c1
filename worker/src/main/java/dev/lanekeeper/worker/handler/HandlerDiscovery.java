package dev.lanekeeper.worker.handler;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.Suggestion;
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

/** Collects the built-in handlers and those in jars, and selects them by name. Not thread-safe. */
final class HandlerDiscovery {
  private final List<HandlerCandidate> candidates = new ArrayList<>();
  private final Map<JarSet, ClassLoader> classLoaders = new LinkedHashMap<>();

  HandlerDiscovery(List<HandlerProvider> builtIn) {
    builtIn.forEach(
        provider ->
            candidates.add(
                HandlerCandidate.of(provider, HandlerCandidate.BUILT_IN, Optional.empty())));
  }

  /**
   * Adds the handlers in the given jars.
   *
   * @throws ProgramException if the jars contain no handler, or one that cannot be loaded
   */
  void add(JarSet jars, ClassLoader classLoader) {
    classLoaders.put(jars, classLoader);
    int before = candidates.size();
    try {
      for (HandlerProvider provider : ServiceLoader.load(HandlerProvider.class, classLoader)) {
        candidates.add(
            HandlerCandidate.of(provider, jars.origin().toString(), Optional.of(classLoader)));
      }
    } catch (ServiceConfigurationError | LinkageError | RuntimeException failure) {
      throw new ProgramException(
          ExitCode.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "--handlers-path %s: a handler is broken: %s",
              jars.origin(),
              reason(failure)),
          failure);
    }
    if (candidates.size() == before && handlerClasses(jars, classLoader).findAny().isEmpty()) {
      throw new ProgramException(
          ExitCode.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "--handlers-path %s: no handler found; a jar needs a class that implements MessageHandler and runs on this Java version, or must list its provider in META-INF/services/%s",
              jars.origin(),
              HandlerProvider.class.getName()));
    }
  }

  /** Searches jars for handlers, which loads their classes. */
  private static Stream<HandlerCandidate> handlerClasses(JarSet jars, ClassLoader classLoader) {
    return jars.classNames().stream()
        .flatMap(
            name -> {
              try {
                return HandlerClass.find(name, classLoader).stream();
              } catch (LinkageError | SecurityException unusable) {
                return Stream.empty(); // Libraries have classes for optional dependencies.
              }
            })
        .filter(HandlerClass::isHandler)
        .map(handler -> handler.candidate(jars.origin()));
  }

  /** Describes a failure with its cause, because ServiceLoader's message only names the class. */
  private static String reason(Throwable failure) {
    Throwable cause = failure.getCause();
    return HandlerCandidate.reason(failure)
        + (cause == null ? "" : ": " + HandlerCandidate.reason(cause));
  }

  /**
   * Returns the handler whose provider has the given name, or else the class of that name.
   *
   * @throws ProgramException when there is none, or more than one
   */
  HandlerCandidate choose(String name) {
    List<HandlerCandidate> named =
        candidates.stream().filter(handler -> handler.name().equals(name)).toList();
    if (named.isEmpty()) {
      named = classesNamed(name);
    }
    if (named.isEmpty()) {
      List<HandlerCandidate> known = known();
      throw new ProgramException(
          ExitCode.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "--handler %s: there is no such handler; found: %s%s",
              name,
              list(known),
              Suggestion.didYouMean(name, known.stream().map(HandlerCandidate::name).toList())));
    }
    if (named.size() > 1) {
      throw new ProgramException(
          ExitCode.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "--handler %s: several have this name: %s; leave only one under --handlers-path",
              name,
              list(named)));
    }
    return named.get(0);
  }

  private List<HandlerCandidate> classesNamed(String name) {
    List<HandlerCandidate> found = new ArrayList<>();
    try {
      classLoaders.forEach(
          (jars, loader) ->
              HandlerClass.find(name, loader)
                  .ifPresent(type -> found.add(type.candidate(jars.origin()))));
    } catch (LinkageError broken) {
      throw new ProgramException(
          ExitCode.CONFIGURATION, "--handler " + name + ": " + reason(broken), broken);
    }
    return found;
  }

  /** Returns the providers' handlers, and the handler classes of the jars without a provider. */
  private List<HandlerCandidate> known() {
    List<HandlerCandidate> known = new ArrayList<>(candidates);
    classLoaders.forEach(
        (jars, loader) -> {
          if (candidates.stream().noneMatch(it -> it.classLoader().equals(Optional.of(loader)))) {
            handlerClasses(jars, loader).forEach(known::add);
          }
        });
    return known;
  }

  static String list(List<HandlerCandidate> handlers) {
    return handlers.stream().map(handler -> handler.label("")).collect(Collectors.joining(", "));
  }
}
