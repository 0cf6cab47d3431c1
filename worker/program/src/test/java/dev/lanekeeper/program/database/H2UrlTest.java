package dev.lanekeeper.program.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ProgramException;
import org.junit.jupiter.api.Test;

class H2UrlTest {
  @Test
  void commitsOfTheEmbeddedDatabaseAreWrittenAtOnce() {
    assertThat(H2Url.withRequiredSettings("jdbc:h2:file:./x"))
        .isEqualTo(
            "jdbc:h2:file:./x;WRITE_DELAY=0;MODE=PostgreSQL;DB_CLOSE_ON_EXIT=FALSE;TRACE_LEVEL_FILE=0");
    assertThat(H2Url.withRequiredSettings("jdbc:h2:file:./x;mode=postgresql;trace_level_file=2"))
        .isEqualTo(
            "jdbc:h2:file:./x;mode=postgresql;trace_level_file=2;WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE");
    assertThatThrownBy(() -> H2Url.withRequiredSettings("jdbc:h2:file:./x;WRITE_DELAY=500"))
        .isInstanceOf(ProgramException.class)
        .hasMessageContaining("WRITE_DELAY=0");
  }
}
