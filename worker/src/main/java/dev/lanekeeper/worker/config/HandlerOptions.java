package dev.lanekeeper.worker.config;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.internal.SettingLookup;
import dev.lanekeeper.common.settings.Section;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.settings.Settings;
import dev.lanekeeper.worker.handler.TopicHandlers;
import dev.lanekeeper.worker.handler.http.HttpProvider;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select handlers; a picocli mixin. */
@InSection(Section.PROCESSING)
public final class HandlerOptions {
  @Option(
      names = "--handler",
      paramLabel = "NAME",
      split = ",",
      defaultValue = "ledger",
      description =
          "The handler: a source file such as Shop.java, a class in --handlers-path, or the name of a provider. Separate several providers with commas. Each of them gets the message types that it declares. Required for any other topic than ledger. Default: ${DEFAULT-VALUE}.")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--handlers-path",
      paramLabel = "PATH",
      split = ",",
      description =
          "Where to find your own handlers: a jar, or a directory of jars that belong together. Separate several paths with commas. Handlers in different paths do not share classes. A source file can use all these jars as libraries.")
  private List<Path> paths = new ArrayList<>();

  @Mixin private HttpOptions http = new HttpOptions();

  /**
   * Returns a loader of handlers, which the caller must close.
   *
   * @param builtIn the built-in handlers, except the HTTP handler
   * @param source the settings file and the environment
   */
  public TopicHandlers loader(List<HandlerProvider> builtIn, Optional<Settings> source) {
    return loader(builtIn, source, new SimpleMeterRegistry());
  }

  /** Returns a loader whose handlers get the given registry. */
  public TopicHandlers loader(
      List<HandlerProvider> builtIn, Optional<Settings> source, MeterRegistry meters) {
    List<HandlerProvider> all = new ArrayList<>(builtIn);
    all.add(http.provider());
    return new TopicHandlers(
        all,
        List.copyOf(paths),
        () -> source.map(Settings::forHandler).orElseGet(() -> SettingLookup.of(Map.of())),
        meters);
  }

  /**
   * Validates the options of the HTTP handler, if it is among the selected ones.
   *
   * @throws dev.lanekeeper.common.ProgramException if an option is missing or invalid
   */
  public void check(List<String> selected) {
    if (selected.contains(HttpProvider.NAME)) {
      http.settings();
    }
  }

  /** Returns the names of the selected handlers, at least one. */
  public List<String> names() {
    return List.copyOf(names);
  }
}
