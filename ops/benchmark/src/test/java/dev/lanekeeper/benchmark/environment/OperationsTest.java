package dev.lanekeeper.benchmark.environment;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OperationsTest {
  private static final int DRAWN = 20_000;

  @Test
  void zipfGivesTheFirstOrderAboutTwiceTheOperationsOfTheSecond() {
    Map<String, Long> counts = counts(Distribution.ZIPF);
    double first = counts.getOrDefault("order-0", 0L);

    assertThat(first / counts.getOrDefault("order-1", 0L)).isBetween(1.8, 2.2);
    assertThat(first / counts.getOrDefault("order-9", 0L)).isBetween(8.5, 11.5);
  }

  @Test
  void uniformDistributionSpreadsOperationsEvenlyOverOrders() {
    assertThat(counts(Distribution.UNIFORM).values())
        .hasSize(100)
        .allSatisfy(count -> assertThat(count).isBetween(140L, 260L));
  }

  @Test
  void operationsOfAnOrderStayInSequenceInEveryDistribution() {
    Operations operations = new Operations(1);

    assertThat(operations.random(Distribution.UNIFORM).get().sequence()).isEqualTo(1);
    assertThat(operations.random(Distribution.ZIPF).get().sequence()).isEqualTo(2);
  }

  private static Map<String, Long> counts(Distribution distribution) {
    return Stream.generate(new Operations(100).random(distribution))
        .limit(DRAWN)
        .collect(groupingBy(Operation::order, counting()));
  }
}
