package dev.lanekeeper.producer.send;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.common.send.MessageSender;
import io.cloudevents.core.builder.CloudEventBuilder;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PacedSenderTest {
  private static final EventMessage MESSAGE =
      EventMessage.of(
          CloudEventBuilder.v1()
              .withId("1")
              .withSource(URI.create("/test"))
              .withType("test.v1")
              .build(),
          "A",
          1,
          "",
          "A",
          new byte[] {1});

  private long now = Long.MAX_VALUE - MILLISECONDS.toNanos(150); // The clock may overflow.
  private final long begin = now;
  private final List<Long> sentAt = new ArrayList<>();
  private final MessageSender sender =
      new PacedSender(
          _ -> {
            sentAt.add((now - begin) / MILLISECONDS.toNanos(1));
            return new CompletableFuture<>();
          },
          10,
          () -> now,
          nanos -> now += nanos);

  @Test
  void messagesAreEvenlySpaced() {
    send(4);

    assertThat(sentAt).containsExactly(0L, 100L, 200L, 300L);
  }

  @Test
  void pauseIsNotFollowedByABurst() {
    send(2);
    now += MILLISECONDS.toNanos(950);
    send(3);

    assertThat(sentAt).containsExactly(0L, 100L, 1050L, 1150L, 1250L);
  }

  private void send(int messages) {
    for (int i = 0; i < messages; i++) {
      assertThat(sender.send(MESSAGE)).isNotDone();
    }
  }
}
