package dev.lanekeeper.engine.internal.doctor;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabases;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

class InboxSizeTest {
  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @EachDatabase
  void sizeAndGrowthAreKnownWithoutCounting(DatabaseProduct product) {
    try (ProcessingFixture fixture =
        new ProcessingFixture(product, TestDatabases.newUrl(product, folder))) {
      assertThat(read(fixture).bytesPerDay()).isEmpty();
      fixture.process(sequenced("A", 1));
      fixture
          .database()
          .jdbi()
          .useHandle(handle ->
              handle.execute("update inbox set settled_at = settled_at - interval '2' day"));

      InboxSize size = read(fixture);
      assertThat(size.bytes().orElse(0)).isGreaterThan(4096);
      assertThat(size.age()).hasDays(2);
      assertThat(size.bytesPerDay().orElse(0))
          .isBetween(size.bytes().orElse(0) / 2 - 100, size.bytes().orElse(0) / 2);
    }
  }

  private static InboxSize read(ProcessingFixture fixture) {
    return InboxSize.read(fixture.database().reading(), CONSUMER_GROUP);
  }
}
