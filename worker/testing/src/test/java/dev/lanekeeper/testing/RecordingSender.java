package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.common.send.MessageSender;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.java.exception.InternalErrorException;

/** Confirms each message immediately, unless the test has queued a failure. Not thread-safe. */
public final class RecordingSender implements MessageSender {
  private final List<EventMessage> sent = new ArrayList<>();
  private final Queue<Optional<Throwable>> answers = new ArrayDeque<>();
  private final Map<Integer, Runnable> actions = new HashMap<>();
  private Runnable beforeEach = () -> {};

  /** Confirms the next messages, ahead of any failures that are queued afterwards. */
  public RecordingSender confirms(int times) {
    answers.addAll(Collections.nCopies(times, Optional.empty()));
    return this;
  }

  /** Fails the next messages as if the broker were unavailable. */
  public RecordingSender fails(int times) {
    return fails(times, new InternalErrorException(50001, "r", "away"));
  }

  /** The next messages fail. */
  public RecordingSender fails(int times, Throwable failure) {
    answers.addAll(Collections.nCopies(times, Optional.of(failure)));
    return this;
  }

  /** Does something before each message. */
  public RecordingSender beforeEach(Runnable action) {
    beforeEach = action;
    return this;
  }

  /** Runs an action after the given number of sends, before the last one completes. */
  public RecordingSender after(int messages, Runnable action) {
    actions.put(messages, action);
    return this;
  }

  @Override
  public CompletableFuture<Receipt.Stored> send(EventMessage message) {
    beforeEach.run();
    sent.add(message);
    actions.getOrDefault(sent.size(), () -> {}).run();
    Optional<Throwable> failure = Optional.ofNullable(answers.poll()).flatMap(answer -> answer);
    return failure.isPresent()
        ? CompletableFuture.failedFuture(failure.get())
        : CompletableFuture.completedFuture(new Receipt.Stored("m" + sent.size(), 0, sent.size()));
  }

  /** Returns all attempted messages, including failed ones. */
  public List<EventMessage> sent() {
    return sent;
  }

  public void forget() {
    sent.clear();
  }

  /** The messages that were sent, each as its group and sequence: {@code A 1}. */
  public List<String> names() {
    return sent.stream().map(message -> message.messageGroup() + " " + message.sequence()).toList();
  }

  /** The sequences that were sent of each group. */
  public Map<String, List<Long>> sequences() {
    Map<String, List<Long>> sequences = new HashMap<>();
    sent.forEach(message ->
        sequences
            .computeIfAbsent(message.messageGroup(), _ -> new ArrayList<>())
            .add(message.sequence()));
    return sequences;
  }

  public List<String> bodies(String group) {
    return sent.stream()
        .filter(message -> message.messageGroup().equals(group))
        .map(message -> new String(message.body(), UTF_8))
        .toList();
  }
}
