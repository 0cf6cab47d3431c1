package dev.lanekeeper.benchmark.throughput;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/** The handlers that {@code worker.jar} loads from the benchmark's jar. */
public final class InsertHandlers {

  static final String CREATE_TABLE =
      "create table done (id serial primary key, message_group varchar(99), number integer)";
  static final String INSERT = "insert into done (message_group, number) values ";
  static final String ROW = "(?, ?)";

  private InsertHandlers() {}

  /** Returns the number with which the body of a {@link Backlog}'s message begins. */
  static int number(byte[] body) {
    return Integer.parseInt(new String(body, 0, Backlog.NUMBER_LENGTH, US_ASCII));
  }

  /** Inserts one row, in a transaction of its own. */
  public static class Single implements HandlerProvider, MessageHandler {
    @Override
    public String name() {
      return getClass().getSimpleName().toLowerCase(Locale.ROOT);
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
    public MessageHandler create() {
      return this;
    }

    @Override
    public Optional<String> handle(Message message, Handle handle) throws InterruptedException {
      handle.execute(INSERT + ROW, message.messageGroup(), number(message.body()));
      Work.perform(message, handle);
      return Optional.empty();
    }
  }

  /** Inserts one row, in a shared transaction. */
  public static final class Shared extends Single {
    @Override
    public boolean canShareTransactions() {
      return true;
    }
  }

  /** Inserts the rows of a batch with one statement. */
  public static final class Batch extends Single {
    @Override
    public MessageHandler create() {
      return new Inserts();
    }
  }

  /** A class of its own, so that workers without batch handlers can load the providers. */
  static final class Inserts implements BatchHandler {
    @Override
    public void handleBatch(List<Message> messages, Handle handle) throws InterruptedException {
      for (Message message : messages) {
        Work.perform(message, handle);
      }
      handle.execute(
          INSERT + String.join(", ", Collections.nCopies(messages.size(), ROW)),
          messages.stream()
              .flatMap(message -> Stream.of(message.messageGroup(), number(message.body())))
              .toArray());
    }
  }
}
