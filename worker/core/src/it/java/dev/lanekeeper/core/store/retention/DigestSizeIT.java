package dev.lanekeeper.core.store.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.DigestId;
import dev.lanekeeper.core.store.inbox.Digests;
import dev.lanekeeper.core.store.inbox.EventDigest;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.TestDatabases;
import java.util.List;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Measures digests that are written in chunks, as the purge does. Their ids are random. */
@Tag("long")
class DigestSizeIT {
  private static final int MAX_BYTES = 120;
  private static final int CHUNKS = 500;

  /** The pages of an index split in waves, so its size for each row is measured several times. */
  private static final int CHUNKS_PER_MEASUREMENT = 50;

  /** In a smaller table, the space that MariaDB reserves for growth counts too much. */
  private static final int FIRST_MEASURED_CHUNK = 250;

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void digestTakesAtMost120BytesWithItsIndexes(DatabaseProduct product) {
    try (Database database = TestDatabases.create(product);
        Handle handle = database.withoutTimeLimits().open()) {
      for (int chunk = 1; chunk <= CHUNKS; chunk++) {
        List<EventDigest> digests = chunk(chunk);
        handle.useTransaction(it -> new Digests().add(it, 1, digests));
        if (chunk >= FIRST_MEASURED_CHUNK && chunk % CHUNKS_PER_MEASUREMENT == 0) {
          int rows = chunk * ExpiredRows.CHUNK_SIZE;
          long bytes = bytes(handle, product) / rows;
          System.out.printf("%s: %d digests of %d bytes%n", product, rows, bytes);
          assertThat(bytes).isBetween(40L, (long) MAX_BYTES);
        }
      }
    }
  }

  private static List<EventDigest> chunk(int number) {
    return IntStream.range(0, ExpiredRows.CHUNK_SIZE)
        .mapToObj(i -> DigestId.hash(number + "/" + i))
        .map(id -> new EventDigest(id, Fate.APPLIED, 30_000_000, 1, 1, 1, 1, true))
        .toList();
  }

  private static long bytes(Handle handle, DatabaseProduct product) {
    if (product == DatabaseProduct.MARIADB) {
      handle.execute("analyze table inbox_digest");
    }
    String sizes = Dialect.of(product).tableSizesQuery().orElseThrow();
    return handle
        .select("select bytes from (" + sizes + ") sizes where name = 'inbox_digest'")
        .mapTo(Long.class)
        .one();
  }
}
