package dev.lanekeeper.benchmark.throughput;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.HandlerContext;
import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.api.RejectedMessageException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * The handler of the {@link Soak}. It inserts a row for each message, but is slow for some, and
 * fails for others. It rejects the very first message, whose group therefore stays parked.
 */
public final class SoakHandler implements HandlerProvider {
  static final String NAME = "soak";

  /** The system property that names the topic for the outbox. */
  static final String EVENTS_PROPERTY = "benchmark.events";

  private static final int MESSAGES_PER_EVENT = 100;
  private static final int MESSAGES_PER_SLOW_ONE = 200;
  private static final int MESSAGES_PER_RETRY = 1000;
  private static final int MESSAGES_PER_PARKING = 5000;
  private static final int DEFAULT_MAX_ATTEMPTS = 5;
  private static final Duration SLOW = Duration.ofSeconds(1);

  private @Nullable Outbox outbox;

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Set<String> types() {
    return Set.of();
  }

  @Override
  public int apiVersion() {
    return API_VERSION;
  }

  @Override
  public void initialize(HandlerContext context) {
    outbox = context.get(Outbox.class);
  }

  @Override
  public MessageHandler create() {
    return this::handle;
  }

  private Optional<String> handle(Message message, Handle handle)
      throws SQLException, InterruptedException {
    int number = InsertHandlers.number(message.body());
    if (number == 0) {
      throw new RejectedMessageException("this group stays parked");
    }
    if (message.attempt() <= failures(number)) {
      throw new IllegalStateException("this attempt fails");
    }
    if (number % MESSAGES_PER_SLOW_ONE == 0) {
      Thread.sleep(SLOW.toMillis());
    }
    if (number % MESSAGES_PER_EVENT == 0) {
      String topic = System.getProperty(EVENTS_PROPERTY);
      requireNonNull(outbox).send(handle, topic, message.messageGroup(), "noted", "{}");
    }
    handle.execute(InsertHandlers.INSERT + InsertHandlers.ROW, message.messageGroup(), number);
    return Optional.empty();
  }

  /** Returns how many attempts of a message fail. */
  private static int failures(int number) {
    if (number % MESSAGES_PER_PARKING == 0) {
      return DEFAULT_MAX_ATTEMPTS;
    }
    return number % MESSAGES_PER_RETRY == 0 ? 2 : 0;
  }
}
