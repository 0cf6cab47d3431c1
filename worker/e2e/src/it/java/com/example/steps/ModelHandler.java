package com.example.steps;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.HandlerContext;
import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.api.RejectedMessageException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;

/**
 * The handler of the model check. It writes each message into the table {@code done}. The body is
 * one instruction: {@code apply}, {@code sleep MILLIS}, {@code fail ATTEMPTS}, {@code
 * fail-until-fixed}, {@code crash-until-fixed}, {@code await FILE}, {@code reject}, {@code call
 * URL} or {@code exhaust-pool FILE}. A handler that waits or exhausts the pool first adds a line to
 * {@link #arrivals}.
 */
public class ModelHandler implements HandlerProvider, EffectHandler {

  public static final List<String> TABLES =
      List.of(
          "create table done (number serial, message_group varchar(99), id varchar(99))",
          "create table follow_up (number serial, id varchar(99))",
          "create table fixed_event (id varchar(99))",
          "create table blocked_group (name varchar(99))");

  /** Outlasts the claims on a call and on a deferred group, and the silence of a dead worker. */
  private static final Duration EXHAUSTED_TIME = Duration.ofSeconds(15);

  private volatile @Nullable Jdbi pool;

  @Override
  public String name() {
    return "model";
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
  public Optional<String> handle(Message message, Handle handle)
      throws IOException, InterruptedException {
    String id = message.dedupKey().id();

    handle.execute(
        "insert into done (message_group, id) values (?, ?)", message.messageGroup(), id);
    if (handle
        .select("select name from blocked_group where name = ?", message.messageGroup())
        .mapTo(String.class)
        .findOne()
        .isPresent()) {
      throw new EnvironmentException("the group's service is down");
    }
    String[] words = words(message);
    switch (words[0]) {
      case "apply", "call" -> {}
      case "exhaust-pool" -> {
        if (pool == null) {
          pool = handle.getJdbi();
          throw new EnvironmentException("the call needs the pool");
        }
      }
      case "sleep" -> TimeUnit.MILLISECONDS.sleep(Long.parseLong(words[1]));
      case "fail" -> failIf(message.attempt() <= Integer.parseInt(words[1]));
      case "fail-until-fixed" -> failIf(!isFixed(id, handle));
      case "crash-until-fixed" -> {
        if (!isFixed(id, handle)) {
          throw new OutOfMemoryError("as instructed");
        }
      }
      case "await" -> waitFor(Path.of(words[1]));
      default -> throw new RejectedMessageException("as instructed");
    }
    return Optional.empty();
  }

  /** Returns the file that gets a line from each handler that reaches a latch. */
  public static Path arrivals(Path latch) {
    return Path.of(latch + ".reached");
  }

  private static void arriveAt(Path latch) throws IOException {
    Files.writeString(arrivals(latch), "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  /**
   * A release that sends follow-up events to its own topic, and writes them into {@code follow_up}.
   */
  public static final class Sending extends ModelHandler {
    /** The prefix of the groups whose messages have a follow-up event. */
    public static final String GROUPS = "neighbour-sending-";

    private static final String TYPE = "follow-up";

    private @Nullable Outbox outbox;

    @Override
    public void initialize(HandlerContext context) {
      outbox = context.get(Outbox.class);
    }

    @Override
    public Optional<String> handle(Message message, Handle handle)
        throws IOException, InterruptedException {
      if (message.type().equals(TYPE)) {
        handle.execute("insert into follow_up (id) values (?)", message.json().text("/id"));
        return Optional.empty();
      }
      if (message.messageGroup().startsWith(GROUPS)) {
        String body = "{\"id\":\"" + message.dedupKey().id() + "\"}";
        try {
          requireNonNull(outbox)
              .send(handle, message.topic(), "after-" + message.messageGroup(), TYPE, body);
        } catch (SQLException failure) {
          throw new IllegalStateException(failure);
        }
      }
      return super.handle(message, handle);
    }
  }

  /** A release in which every message fails on a missing column. */
  public static class BadRelease extends ModelHandler {
    @Override
    public Optional<String> handle(Message message, Handle handle) {
      handle.execute("insert into done (id, discount) values (?, 0)", message.dedupKey().id());
      return Optional.empty();
    }
  }

  /** The bad release as a batch handler. */
  public static final class BadBatches extends BadRelease implements BatchHandler {
    @Override
    public void handleBatch(List<Message> messages, Handle handle) {
      messages.forEach(message -> handle(message, handle));
    }
  }

  /** The same handler as a batch handler. */
  public static final class Batches extends ModelHandler implements BatchHandler {
    @Override
    public void handleBatch(List<Message> messages, Handle handle)
        throws IOException, InterruptedException {
      for (Message message : messages) {
        handle(message, handle);
      }
    }
  }

  @Override
  public boolean hasEffect(Message message) {
    String instruction = words(message)[0];
    return instruction.equals("call") || (instruction.equals("exhaust-pool") && pool != null);
  }

  @Override
  public Optional<String> call(Message message, IdempotencyKey key)
      throws IOException, InterruptedException {
    if (words(message)[0].equals("exhaust-pool")) {
      arriveAt(Path.of(words(message)[1]));
      exhaust(requireNonNull(pool));
      return Optional.empty();
    }
    HttpURLConnection request =
        (HttpURLConnection) URI.create(words(message)[1]).toURL().openConnection();
    request.setRequestProperty("Idempotency-Key", key.toString());
    request.setDoOutput(true);
    request.getOutputStream().write(message.dedupKey().id().getBytes(UTF_8));
    request.getInputStream().close();
    return Optional.empty();
  }

  @Override
  public Optional<String> settle(Message message, Optional<String> result, Handle handle)
      throws IOException, InterruptedException {
    return handle(message, handle);
  }

  @Override
  public Duration longestCall(Message message) {
    return Duration.ofSeconds(2);
  }

  @Override
  public boolean mayCallAgain(Message message) {
    return true;
  }

  /** Leaves the pool exhausted, so that the result of the call cannot be recorded for a while. */
  private static void exhaust(Jdbi pool) throws InterruptedException {

    TimeUnit.MILLISECONDS.sleep(500); // Once it is deferred, another worker can take the message.
    Future<?> end =
        new CompletableFuture<>()
            .completeOnTimeout(true, EXHAUSTED_TIME.toSeconds(), TimeUnit.SECONDS);
    for (int i = 0; i < 32; i++) {
      new Thread(new FutureTask<>(() -> pool.withHandle(_ -> end.get()))).start();
    }
    TimeUnit.MILLISECONDS.sleep(500);
  }

  private static boolean isFixed(String id, Handle handle) {
    return !handle
        .select("select id from fixed_event where id = ?", id)
        .mapTo(String.class)
        .list()
        .isEmpty();
  }

  private static void waitFor(Path latch) throws IOException, InterruptedException {
    arriveAt(latch);
    while (!Files.exists(latch)) {
      TimeUnit.MILLISECONDS.sleep(20);
    }
  }

  private static String[] words(Message message) {
    return new String(message.body(), UTF_8).split(" ", 2);
  }

  private static void failIf(boolean condition) {
    if (condition) {
      throw new IllegalStateException("as instructed");
    }
  }
}
