package dev.lanekeeper.worker.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class HandlerMetersTest {
  private static final String OURS =
      "# HELP jvm_threads x\n# TYPE jvm_threads gauge\njvm_threads 7\n";

  @AutoClose private final HandlerMeters meters = new HandlerMeters();

  @Test
  void metersOfTheRegistryAndGlobalOnesAppearUnlessTheirNameIsOurs() {
    meters.registry().counter("stock.reserved").increment();
    meters.registry().counter("lanekeeper.messages").increment();
    meters.registry().summary("jvm.threads", "own", "tag").record(1);
    Counter global = Metrics.counter("stock.global");
    global.increment();

    String all = meters.appendTo(OURS);
    Metrics.globalRegistry.remove(global);

    assertThat(all)
        .startsWith(OURS)
        .contains("stock_reserved_total 1.0", "stock_global_total 1.0")
        .containsOnlyOnce("# TYPE jvm_threads ")
        .doesNotContain("lanekeeper_", "jvm_threads_count");
  }

  @Test
  void failingMeterLeavesOursAlone() {
    FunctionCounter.builder("negative", this, _ -> -1).register(meters.registry());

    assertThat(meters.appendTo(OURS)).isEqualTo(OURS);
  }

  @Test
  void hangingGaugeLeavesOursAlone() {
    CompletableFuture<Number> value = new CompletableFuture<>();
    Gauge.builder("slow", value::join).register(meters.registry());
    assertThat(meters.appendTo(OURS)).isEqualTo(OURS);

    value.complete(3);

    await().untilAsserted(() -> assertThat(meters.appendTo(OURS)).contains("slow 3.0"));
  }
}
