package dev.lanekeeper.worker.handler;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.stream.Collectors;

/** Collects the built-in handlers and those in jars, and selects them by name. Not thread-safe. */
final class HandlerDiscovery {
  private final List<HandlerCandidate> candidates = new ArrayList<>();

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
    if (candidates.size() == before) {
      throw new ProgramException(
          ExitCode.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "--handlers-path %s: no handler found; a jar must list its provider in META-INF/services/%s",
              jars.origin(),
              HandlerProvider.class.getName()));
    }
  }

  /** Describes a failure with its cause, because ServiceLoader's message only names the class. */
  private static String reason(Throwable failure) {
    Throwable cause = failure.getCause();
    return HandlerCandidate.reason(failure)
        + (cause == null ? "" : ": " + HandlerCandidate.reason(cause));
  }

  /**
   * Returns the handler with the given name.
   *
   * @throws ProgramException when there is none, or more than one
   */
  HandlerCandidate choose(String name) {
    List<HandlerCandidate> named =
        candidates.stream().filter(handler -> handler.name().equals(name)).toList();
    if (named.isEmpty()) {
      throw new ProgramException(
          ExitCode.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "--handler %s: there is no such handler; found: %s%s",
              name,
              list(candidates),
              Suggestion.didYouMean(
                  name, candidates.stream().map(HandlerCandidate::name).toList())));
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

  static String list(List<HandlerCandidate> handlers) {
    return handlers.stream().map(handler -> handler.label("")).collect(Collectors.joining(", "));
  }
}
