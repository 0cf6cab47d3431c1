package dev.lanekeeper.common.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImplicitCommitTest {
  @ParameterizedTest
  @ValueSource(strings = {"/* a */ ", "-- a\n", "# a\n"})
  void statementIsRecognizedAfterThousandsOfComments(String comment) {
    String comments = comment.repeat(50_000);

    assertThat(ImplicitCommit.isCausedBy(comments + "truncate t")).isTrue();
    assertThat(ImplicitCommit.isCausedBy(comments + "select 1")).isFalse();
  }
}
