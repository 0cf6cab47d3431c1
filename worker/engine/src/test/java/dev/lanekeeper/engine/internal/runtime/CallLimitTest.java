package dev.lanekeeper.engine.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageBuilder;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CallLimitTest {

  @Test
  void callBeyondTheLimitWaitsUntilAnotherEnds() throws Exception {
    CallLimit limit = new CallLimit(1);
    Message message = new MessageBuilder("A", new DedupKey("/test", "1"), "test").build();
    List<String> calls = new CopyOnWriteArrayList<>();
    FutureTask<Boolean> redrive =
        new FutureTask<>(
            () -> {
              limit.intercept(message, () -> calls.add("redrive"));
              return true;
            });
    Thread thread = new Thread(redrive);

    limit.intercept(
        message,
        () -> {
          thread.start();
          await().until(() -> thread.getState() == Thread.State.WAITING);
          calls.add("lane");
        });

    redrive.get(1, TimeUnit.MINUTES);
    assertThat(calls).containsExactly("lane", "redrive");
  }
}
