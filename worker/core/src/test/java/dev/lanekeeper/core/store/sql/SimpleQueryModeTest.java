package dev.lanekeeper.core.store.sql;

import static dev.lanekeeper.testing.Messages.last;
import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabases;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With {@code preferQueryMode=simple}, PostgreSQL's driver sends arrays as text without a type. */
class SimpleQueryModeTest {
  @AutoClose private final ProcessingFixture fixture;

  SimpleQueryModeTest(@TempDir Path folder) {
    String url = TestDatabases.newMigratedUrl(DatabaseProduct.POSTGRESQL, folder);
    fixture = new ProcessingFixture(DatabaseProduct.POSTGRESQL, url + "&preferQueryMode=simple");
  }

  @Test
  void messagesShareATransaction() {
    assertThat(fixture.applyTogether(List.of(sequenced("A", 1), sequenced("B", 1)))).isTrue();
    assertThat(fixture.applyTogether(List.of(sequenced("A", 2), last("B", 2)))).isTrue();

    assertThat(fixture.effects("A")).containsExactly("1", "2");
    assertThat(fixture.effects("B")).containsExactly("1", "2");
  }

  @Test
  void failedMessageIsParkedAndRedriven() {
    fixture.handlerFails();
    assertThat(fixture.processWithRetries(sequenced("A", 1))).isInstanceOf(Outcome.Parked.class);
    fixture.handlerSucceeds();
    fixture.redrive("A");

    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.effects("A")).containsExactly("1");
  }

  @Test
  void messagesAreDeferred() {
    DeferredRows.defer(fixture, sequenced("A", 1), sequenced("A", 2));

    assertThat(fixture.query("select event_id from deferred_message order by position"))
        .containsExactly("1", "2");
  }
}
