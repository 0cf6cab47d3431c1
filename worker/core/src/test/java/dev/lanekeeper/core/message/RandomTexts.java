package dev.lanekeeper.core.message;

import dev.lanekeeper.testing.TestOptions;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Seeded texts from a few pieces, so that near misses and equal texts are common. */
final class RandomTexts {
  private final Random random = new Random(TestOptions.seed(1));

  Random random() {
    return random;
  }

  <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Joins between one and {@code maxPieces} pieces. */
  String of(List<String> pieces, int maxPieces) {
    return Stream.generate(() -> oneOf(pieces))
        .limit(1L + random.nextInt(maxPieces))
        .collect(Collectors.joining());
  }
}
