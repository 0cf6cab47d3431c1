package com.example.steps;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Handle;

/**
 * Writes each message into the table {@code done}, in shared transactions. A body makes the first
 * attempt fail, or names a file to wait for.
 */
public class SharingHandler implements HandlerProvider, MessageHandler {

  public static final String CREATE_TABLE =
      "create table done (number serial, message_group varchar(99), id int, batch int)";

  @Override
  public String name() {
    return "sharing";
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
  public boolean canShareTransactions() {
    return true;
  }

  @Override
  public Optional<String> handle(Message message, Handle handle)
      throws IOException, InterruptedException {
    write(message, handle);
    return Optional.empty();
  }

  private static void write(Message message, Handle handle)
      throws IOException, InterruptedException {
    handle.execute(
        "insert into done (message_group, id, batch) values (?, ?, ?)",
        message.topic() + "/" + message.messageGroup(),
        Integer.parseInt(message.dedupKey().id()),
        System.identityHashCode(handle));
    String body = new String(message.body(), UTF_8);
    if (body.equals("fail") && message.attempt() == 1) {
      throw new IllegalStateException("the first attempt fails");
    }
    if (body.startsWith("await ")) {
      Files.writeString(Path.of(body.substring("await ".length()) + ".reached"), "");
      while (!Files.exists(Path.of(body.substring("await ".length())))) {
        TimeUnit.MILLISECONDS.sleep(20);
      }
    }
  }

  /** The same handler as a batch handler. */
  public static final class Batches extends SharingHandler implements BatchHandler {
    @Override
    public void handleBatch(List<Message> messages, Handle handle)
        throws IOException, InterruptedException {
      for (Message message : messages) {
        write(message, handle);
      }
    }
  }
}
