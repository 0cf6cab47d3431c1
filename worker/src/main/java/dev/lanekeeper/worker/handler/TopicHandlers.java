package dev.lanekeeper.worker.handler;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.api.internal.SettingLookup;
import dev.lanekeeper.common.settings.Problems;
import dev.lanekeeper.engine.internal.runtime.ForwardingOutbox;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The handlers of all topics of this process. Topics with the same handler names share one
 * instance. The owner must close this object after the last message. Thread-safe.
 */
public final class TopicHandlers implements AutoCloseable {
  private final List<HandlerProvider> builtIn;
  private final List<Path> paths;
  private final Supplier<SettingLookup> settings;
  private final Map<List<String>, Handlers> loaded = new LinkedHashMap<>();
  private final List<SettingLookup> lookups = new ArrayList<>();
  private final ForwardingOutbox outbox = new ForwardingOutbox();
  private final MeterRegistry meters;

  public TopicHandlers(
      List<HandlerProvider> builtIn,
      List<Path> paths,
      Supplier<SettingLookup> settings,
      MeterRegistry meters) {
    this.builtIn = builtIn;
    this.paths = paths;
    this.settings = settings;
    this.meters = meters;
  }

  /**
   * Returns the handlers of the given names, and creates them at the first call.
   *
   * @throws dev.lanekeeper.common.ProgramException if a path, name or handler is invalid
   */
  public synchronized Handlers load(List<String> names) {
    return loaded.computeIfAbsent(
        names,
        missing ->
            new Handlers(
                builtIn, paths, missing, new HandlerResources(newLookup(), outbox, meters)));
  }

  /** Returns whether a loaded handler has taken the outbox. */
  public synchronized boolean takesOutbox() {
    return loaded.values().stream().anyMatch(Handlers::takesOutbox);
  }

  /** Connects the handlers' outbox. Until then, it refuses to send. */
  public void sendThrough(Outbox target) {
    outbox.forwardTo(() -> target);
  }

  /**
   * Returns a separate lookup, because the digest of a handler covers only the values that it
   * reads.
   */
  private SettingLookup newLookup() {
    SettingLookup lookup = settings.get();
    lookups.add(lookup);
    return lookup;
  }

  /**
   * Compiles or finds handlers, and creates those that take settings or other resources. Does not
   * require their files to exist, because settings are often checked on another machine.
   *
   * @param problems collects the invalid handlers and settings
   * @return the warnings
   */
  public synchronized List<String> check(List<String> names, Problems problems) {
    List<String> warnings = new ArrayList<>();
    boolean areAllChecked = true;
    for (String name : names) {
      Optional<String> obstacle = obstacleToCheck(name);
      Optional<HandlerProvider> builtInProvider = builtIn(name);
      if (obstacle.isEmpty()) {
        problems.collect(() -> check(name).forEach(warnings::add));
      } else if (builtInProvider.isPresent()) {
        HandlerCandidate.providerWarnings(builtInProvider.get())
            .forEach(warning -> warnings.add(warning.text()));
      } else {
        warnings.add("handler '" + name + "' was not checked, because " + obstacle.get());
        areAllChecked = false;
      }
    }
    if (areAllChecked && problems.isEmpty()) {
      unreadWarning().ifPresent(warnings::add);
    }
    return warnings;
  }

  private List<String> check(String name) {
    try (HandlerDiscovery discovery = new HandlerDiscovery(builtIn)) {
      paths.forEach(discovery::add);
      HandlerCandidate candidate = discovery.choose(name);
      if (candidate.takesResources()) {
        candidate.close(
            candidate.create(new CreationContext(HandlerResources.detached(newLookup()))));
      }
      return candidate.warnings().map(HandlerWarning::text).toList();
    }
  }

  private Optional<String> obstacleToCheck(String name) {
    List<Path> files = new ArrayList<>(paths);
    HandlerSource.named(name)
        .or(() -> HandlerSource.meantBy(name))
        .ifPresent(source -> files.add(source.file()));
    return files.isEmpty()
        ? Optional.of("--handlers-path is not set")
        : files.stream()
            .filter(file -> !Files.exists(file))
            .findFirst()
            .map(file -> file + " is not on this machine");
  }

  private Optional<HandlerProvider> builtIn(String name) {
    return builtIn.stream().filter(provider -> provider.name().equals(name)).findFirst();
  }

  /**
   * Returns the warnings about the loaded handlers, and about settings that none of them has read.
   */
  public synchronized List<String> warnings() {
    return Stream.concat(
            loaded.values().stream()
                .flatMap(handlers -> handlers.warnings().stream())
                .map(HandlerWarning::text),
            unreadWarning().stream())
        .distinct()
        .toList();
  }

  private Optional<String> unreadWarning() {
    List<String> unread = new ArrayList<>(settings.get().unread());
    lookups.forEach(lookup -> unread.retainAll(lookup.unread()));
    return unread.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "no handler has read "
                + String.join(", ", unread)
                + "; check the spelling, unless a handler reads it later");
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
