package dev.lanekeeper.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FailedSendsTest {
  @Test
  void errorIsRecordedAlthoughTheEncodingLacksACharacter() {
    try (TestOutbox outbox = TestOutbox.withEncoding("WIN1252")) {
      outbox.write("A", "{}");

      new FailedSends(outbox::database, TestOutbox.TOPIC).add(1, "no route to Łask");

      assertThat(outbox.query("select last_error from outbox_failure"))
          .containsExactly("no route to ?ask");
    }
  }
}
