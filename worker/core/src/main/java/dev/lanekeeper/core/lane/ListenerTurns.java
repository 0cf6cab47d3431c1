package dev.lanekeeper.core.lane;

import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.ListenerCalls;
import dev.lanekeeper.core.process.MessageLease;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.schedule.Deadline;
import dev.lanekeeper.core.store.GroupKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Runs the turns of a listener, and lets them share the exchanges of {@link ListenerCalls}. A
 * thread that needs a claim or has a call to record makes the exchange for all, unless one is
 * running. So a lone message waits for nothing, and a backlog gets large exchanges. A returned call
 * frees its thread, but its lane continues only after the record. Thread-safe.
 */
final class ListenerTurns {
  /** Calls are claimed in advance if they should start within this time. */
  private static final Duration LOOKAHEAD = Duration.ofMillis(200);

  private static final int MAX_LOOKAHEAD_CALLS = 256;

  private static final Duration MAX_LINGER = Duration.ofMillis(10);

  private record Returned(Lanes.Turn.Messages turn, ListenerCalls.Call call) {}

  /** The answer to a request for a claim. A message without a call takes the general path. */
  private record Answer(MessageLease lease, Optional<ListenerCalls.Call> call) {}

  private final ListenerCalls calls;
  private final Lanes lanes;
  private final WorkerPool pool;
  private final Capacity capacity;
  private final BiConsumer<Lanes.Turn.Messages, Outcome> onEnd;
  private final LongSupplier nanoTime;

  private final Map<GroupKey, Envelope> waiting = new HashMap<>();
  private final Map<GroupKey, Answer> answers = new HashMap<>();
  private final List<Returned> returned = new ArrayList<>();
  private boolean isExchanging;
  private boolean isExchangeQueued;
  private long averageCallNanos;

  /** How many calls of the last exchange have yet to return. */
  private int expected;

  ListenerTurns(
      ListenerCalls calls,
      Lanes lanes,
      WorkerPool pool,
      Capacity capacity,
      BiConsumer<Lanes.Turn.Messages, Outcome> onEnd,
      LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.calls = calls;
    this.lanes = lanes;
    this.pool = pool;
    this.capacity = capacity;
    this.onEnd = onEnd;
  }

  /** Runs a turn with one message. Returns false if that must take the general path. */
  boolean run(Lanes.Turn.Messages turn, HandlerSlot slot) {
    Envelope message = turn.envelopes().getFirst();
    if (!isPlain(message)) {
      return false;
    }
    slot.releaseConnection();
    ListenerCalls.Call call = claim(message, slot).orElse(null);
    if (call == null || call.isStale() || !mayStart(message)) {
      Optional.ofNullable(call).ifPresent(calls::release);
      slot.acquireConnection();
      return false;
    }
    long start = nanoTime.getAsLong();
    Optional<Outcome> outcome = calls.call(call, slot);
    if (outcome.isPresent()) {
      onEnd.accept(turn, outcome.get());
    } else if (add(new Returned(turn, call), nanoTime.getAsLong() - start)) {
      exchange(slot);
    }
    return true;
  }

  private static boolean isPlain(Envelope message) {
    return message.maxBatch() > 1;
  }

  private boolean mayStart(Envelope message) {
    return !lanes.isHalted() && message.lease().isValid();
  }

  private Optional<ListenerCalls.Call> claim(Envelope message, HandlerSlot slot) {
    while (true) {
      synchronized (this) {
        waiting.put(message.key(), message);
        while (isExchanging && !answers.containsKey(message.key())) {
          try {
            wait();
          } catch (InterruptedException stopped) {
            waiting.remove(message.key());
            Thread.currentThread().interrupt();
            return Optional.empty();
          }
        }
        Optional<Answer> answer = takeAnswer(message);
        if (answer.isPresent() || !mayStart(message)) {
          waiting.remove(message.key());
          return answer.flatMap(Answer::call);
        }
        if (!tryLead()) {
          continue;
        }
      }
      exchange(slot);
    }
  }

  /** Drops an answer for another message, which has left the lane without a turn. */
  private Optional<Answer> takeAnswer(Envelope message) {
    Answer answer = answers.remove(message.key());
    if (answer != null && !answer.lease().equals(message.lease())) {
      answer.call().ifPresent(calls::release);
      return Optional.empty();
    }
    return Optional.ofNullable(answer);
  }

  /** Adds a call to the next exchange, and returns whether this thread must make it. */
  private synchronized boolean add(Returned call, long nanos) {
    averageCallNanos = averageCallNanos == 0 ? nanos : (7 * averageCallNanos + nanos) / 8;
    returned.add(call);
    capacity.addUnrecorded(1);
    if (--expected == 0) {
      notifyAll();
    }
    return tryLead();
  }

  private synchronized boolean tryLead() {
    boolean leads = !isExchanging;
    isExchanging = true;
    return leads;
  }

  /**
   * Makes an exchange, after {@link #tryLead}. The slot has no connection permit before and after.
   */
  private void exchange(HandlerSlot slot) {
    awaitQuickCalls();
    slot.acquireConnection();
    try {
      List<Returned> finished;
      List<Envelope> wanted;
      synchronized (this) {
        finished = List.copyOf(returned);
        returned.clear();
        wanted = wanted(finished);
      }
      Optional<ListenerCalls.Exchange> exchange =
          calls.exchange(finished.stream().map(Returned::call).toList(), wanted);
      answer(wanted, exchange.map(ListenerCalls.Exchange::claimed).orElse(List.of()));
      for (Returned each : finished) {
        if (exchange.isPresent()) {
          onEnd.accept(each.turn(), exchange.get().recorded());
        } else {
          pool.execute(other -> onEnd.accept(each.turn(), calls.recordAlone(each.call(), other)));
        }
      }
      capacity.addUnrecorded(-finished.size());
    } finally {
      slot.releaseConnection();
      endExchange();
    }
  }

  /** Lets quick calls that were claimed together be recorded together, unless a claim is needed. */
  private synchronized void awaitQuickCalls() {
    Deadline deadline = Deadline.after(MAX_LINGER, nanoTime);
    try {
      while (expected > 0
          && waiting.keySet().stream().allMatch(answers::containsKey)
          && averageCallNanos < MAX_LINGER.toNanos()
          && !deadline.remaining().isZero()) {
        TimeUnit.NANOSECONDS.timedWait(this, deadline.remaining().toNanos());
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the messages whose threads wait, and those that will get a thread soon. */
  private List<Envelope> wanted(List<Returned> finished) {
    long soon =
        averageCallNanos == 0 ? 0 : capacity.handlers() * LOOKAHEAD.toNanos() / averageCallNanos;
    List<Envelope> upcoming =
        lanes.upcoming(
            (int) Math.min(soon, MAX_LOOKAHEAD_CALLS),
            finished.stream().map(it -> it.call().envelope().key()).toList());
    return Stream.concat(
            waiting.values().stream(), upcoming.stream().filter(ListenerTurns::isPlain))
        .filter(message -> !answers.containsKey(message.key()) && mayStart(message))
        .toList();
  }

  private synchronized void answer(List<Envelope> wanted, List<ListenerCalls.Call> claimed) {
    wanted.forEach(
        message -> answers.put(message.key(), new Answer(message.lease(), Optional.empty())));
    claimed.forEach(call ->
        answers.put(call.envelope().key(), new Answer(call.envelope().lease(), Optional.of(call))));
    expected = claimed.size();
    notifyAll();
  }

  private synchronized void endExchange() {
    isExchanging = false;
    notifyAll();
    if (!returned.isEmpty() && !isExchangeQueued) {
      isExchangeQueued = true;
      pool.execute(this::recordRest);
    }
  }

  private void recordRest(HandlerSlot slot) {
    synchronized (this) {
      isExchangeQueued = false;
      if (returned.isEmpty() || !tryLead()) {
        return;
      }
    }
    slot.releaseConnection();
    exchange(slot);
  }
}
