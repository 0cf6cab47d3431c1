package dev.lanekeeper.core.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ListenersTest {
  @Test
  void failingListenerAffectsNeitherTheCallerNorOtherListeners() {
    AtomicInteger notified = new AtomicInteger();
    Runnable failing =
        () -> {
          throw new IllegalStateException("the registry refuses a meter");
        };

    Listeners.<Runnable>of(failing, notified::incrementAndGet).notifyListeners(Runnable::run);

    assertThat(notified).hasValue(1);
  }
}
