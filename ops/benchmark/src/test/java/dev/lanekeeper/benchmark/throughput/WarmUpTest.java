package dev.lanekeeper.benchmark.throughput;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarmUpTest {
  private long nanos;
  private double compilerSeconds;

  @Test
  void endsAfterTheFirstStepWithQuietCompilers() throws Exception {
    WarmUp warmUp = run(Duration.ofMinutes(5), 0.9, 0.2, 0.06, 0.04, 0.0);

    assertThat(WarmUp.describe(List.of(warmUp)))
        .isEqualTo("up to 40 s of warm-up, until the compilers were quiet");
  }

  @Test
  void reportsCompilersThatAreBusyAtTheLimit() throws Exception {
    WarmUp warmUp = run(Duration.ofSeconds(20), 0.9, 0.2, 0.0);

    assertThat(WarmUp.describe(List.of(warmUp)))
        .contains("20 s", "1 of 1 consumers still compiling");
  }

  private WarmUp run(Duration limit, Double... compilerLoads) throws Exception {
    Iterator<Double> loads = List.of(compilerLoads).iterator();
    return WarmUp.run(
        step -> {
          nanos += step.toNanos();
          compilerSeconds += loads.next() * step.toSeconds();
        },
        limit,
        () -> compilerSeconds,
        () -> nanos);
  }
}
