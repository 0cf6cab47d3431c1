package dev.lanekeeper.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.internal.SettingLookup;
import dev.lanekeeper.worker.handler.HandlerResources;
import dev.lanekeeper.worker.handler.Handlers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A handler's libraries meet the worker's Micrometer. Only the handler's class loader has them. */
class MicrometerLibrariesIT {
  private static final Path LIBRARIES = Path.of("target", "micrometer-libraries").toAbsolutePath();
  private static final String OBSERVATION = " micrometer-observation micrometer-commons";
  private static final String HANDLER =
      """
      import dev.lanekeeper.api.*;
      import io.micrometer.core.instrument.*;
      import java.util.Optional;

      class Stock implements MessageHandler {
        Stock(MeterRegistry meters) throws Exception { %s }

        public Optional<String> handle(Message message, org.jdbi.v3.core.Handle handle) {
          return Optional.empty();
        }
      }
      """;

  @TempDir Path folder = Path.of("");
  private final HandlerResources resources = HandlerResources.detached(SettingLookup.of(Map.of()));

  /** Reactor Netty initializes this class when it closes a pool, if it has found Micrometer. */
  @ParameterizedTest
  @ValueSource(strings = {"", OBSERVATION})
  void reactorNettyFindsAllOfMicrometer(String further) throws IOException {
    create(
        "reactor-netty-core netty-common" + further,
        "Class.forName(\"reactor.netty.Metrics\"); meters.counter(\"pools\").increment();");

    assertThat(resources.meters().get("pools").counter().count()).isOne();
  }

  @Test
  void observationsOfTheHandlerArePropagated() throws IOException {
    create(
        "context-propagation" + OBSERVATION,
        """
        var registry = io.micrometer.observation.ObservationRegistry.create();
        registry.observationConfig().observationHandler(context -> true);
        var snapshot = io.micrometer.observation.Observation.createNotStarted("sale", registry)
            .observe(() -> io.micrometer.context.ContextSnapshotFactory.builder().build().captureAll());
        try (var scope = snapshot.setThreadLocals()) {
          meters.counter(registry.getCurrentObservation().getContext().getName()).increment();
        }
        """);

    assertThat(resources.meters().get("sale").counter().count()).isOne();
  }

  @Test
  void sharedObservationHasTheMethodsThatSpringBoot42Brings() throws IOException {
    create(
        OBSERVATION.strip(),
        "meters.counter(io.micrometer.observation.Observation.Event.class.getMethod(\"getKeyValues\").getName());");

    assertThat(resources.meters().find("getKeyValues").counter()).isNotNull();
  }

  @Test
  void cacheNeedsAGaugeInsteadOfItsBinder() throws IOException {
    String cache = "var cache = com.github.benmanes.caffeine.cache.Caffeine.newBuilder().build();";

    assertThatThrownBy(() ->
            create(
                "caffeine",
                cache
                    + "io.micrometer.core.instrument.binder.cache.CaffeineCacheMetrics.monitor(meters, cache, \"prices\");"))
        .hasMessageContainingAll("cannot be created", "caffeine");
    create("caffeine", cache + "meters.gauge(\"cache.size\", cache, it -> it.estimatedSize());");

    assertThat(resources.meters().find("cache.size").gauge()).isNotNull();
  }

  private void create(String libraries, String constructor) throws IOException {
    Path source = Files.writeString(folder.resolve("Stock.java"), HANDLER.formatted(constructor));
    new Handlers(
            List.of(),
            Stream.of(libraries.split(" ", -1))
                .map(name -> LIBRARIES.resolve(name + ".jar"))
                .toList(),
            List.of(source.toString()),
            resources)
        .close();
  }
}
