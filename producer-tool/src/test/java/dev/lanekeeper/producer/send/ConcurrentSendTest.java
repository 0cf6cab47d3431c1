package dev.lanekeeper.producer.send;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.producer.LedgerFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.rocketmq.client.java.exception.InternalErrorException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests sending the messages of many orders concurrently. */
@Timeout(60)
class ConcurrentSendTest {
  @TempDir private Path folder = Path.of("");
  private final Set<Long> confirmed = new HashSet<>();

  @AutoClose("shutdownNow")
  private final ScheduledExecutorService responses = Executors.newSingleThreadScheduledExecutor();

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 8, 64})
  void inFlightMessagesAreLimitedToOnePerOrderAndInTotal(int inFlight) throws IOException {
    LateSender sender = new LateSender(new Random(inFlight), 0.1, Math.min(inFlight, 30));

    SendResult result = send(ledger(30, 20), sender, inFlight);

    assertThat(result.failure()).isEmpty();
    assertThat(result.sent()).isEqualTo(600);
    assertThat(confirmed).hasSize(600);
    assertThat(sender.mostUnderWay).isEqualTo(Math.min(inFlight, 30));
    assertThat(sender.threads).containsExactly(Thread.currentThread());
    assertThat(sender.stored.values())
        .hasSize(30)
        .allSatisfy(sequences ->
            assertThat(sequences.stream().distinct())
                .isEqualTo(IntStream.rangeClosed(1, 20).mapToObj(Long::valueOf).toList()));
  }

  @Test
  void failedRecordHoldsBackItsOrderAndStopsTheRun() throws IOException {
    LateSender sender = new LateSender(new Random(1), 0, 8);
    sender.broken = "O-3";

    SendResult result = send(ledger(30, 20), sender, 8);

    assertThat(result.failures())
        .singleElement()
        .satisfies(failure -> assertThat(failure.orderId()).isEqualTo("O-3"));
    assertThat(sender.stored).doesNotContainKey("O-3");
    assertThat(result.sent()).isEqualTo(confirmed.size()).isLessThan(580);
    assertThat(IncompleteOrders.of(LedgerFiles.check(file()).files(), new Memory()))
        .anySatisfy(order -> {
          assertThat(order.orderId()).isEqualTo("O-3");
          assertThat(order.lastConfirmed()).isEmpty();
          assertThat(order.unconfirmed()).isEqualTo(20);
        })
        .allSatisfy(order -> {
          List<Long> stored = sender.stored.getOrDefault(order.orderId(), List.of());
          assertThat(order.lastConfirmed().orElse(0)).isEqualTo(stored.size());
          assertThat(order.unconfirmed()).isEqualTo(20 - stored.size());
        });
  }

  private static String ledger(int orders, int operations) {
    return IntStream.range(0, orders * operations)
        .mapToObj(i -> "add,O-%d,t%d,,1,EUR,,,\n".formatted(i % orders, i / orders))
        .collect(Collectors.joining());
  }

  private SendResult send(String records, MessageSender sender, int inFlight) throws IOException {
    LedgerFiles.write(folder, "l.csv", LedgerFiles.HEADER + records);
    return LedgerSender.send(
        LedgerFiles.check(file()).files(),
        sender,
        SendPolicies.withoutDelay(inFlight),
        new Memory(),
        Progress.NONE,
        () -> false);
  }

  private Path file() {
    return folder.resolve("l.csv");
  }

  /** Responds out of order from another thread, and loses some responses for stored messages. */
  private final class LateSender implements MessageSender {
    /** Fewer than the attempts of the send policy, so that every message is confirmed. */
    private static final int MAX_LOST_PER_MESSAGE = 3;

    private final Random random;
    private final double lost;
    private final int expectedUnderWay;
    private final List<Runnable> withheld = new ArrayList<>();
    private final Set<String> underWay = new HashSet<>();
    private final Map<String, List<Long>> stored = new HashMap<>();
    private final Set<Thread> threads = new HashSet<>();
    private String broken = "";
    private int mostUnderWay;

    /** Creates a sender that starts to respond once the expected number of messages is sent. */
    LateSender(Random random, double lost, int expectedUnderWay) {
      this.random = random;
      this.lost = lost;
      this.expectedUnderWay = expectedUnderWay;
    }

    @Override
    public synchronized CompletableFuture<Receipt.Stored> send(EventMessage message) {
      threads.add(Thread.currentThread());
      String group = message.messageGroup();
      assertThat(underWay.add(group)).as("one message of %s at a time", group).isTrue();
      mostUnderWay = Math.max(mostUnderWay, underWay.size());
      CompletableFuture<Receipt.Stored> answer = new CompletableFuture<>();
      withheld.add(() -> answer(message, answer));
      if (mostUnderWay >= expectedUnderWay) {
        for (Runnable response : withheld) {
          var _ = responses.schedule(response, random.nextInt(3), TimeUnit.MILLISECONDS);
        }
        withheld.clear();
      }
      return answer;
    }

    private void answer(EventMessage message, CompletableFuture<Receipt.Stored> answer) {
      boolean fails;
      synchronized (this) {
        String group = message.messageGroup();
        underWay.remove(group);
        fails = group.equals(broken) || storeAndLoseResponse(message);
      }
      if (fails) {
        answer.completeExceptionally(new InternalErrorException(50001, "r", "lost"));
      } else {
        answer.complete(new Receipt.Stored("id", 0, 0));
      }
    }

    private boolean storeAndLoseResponse(EventMessage message) {
      List<Long> sequences = stored.computeIfAbsent(message.messageGroup(), _ -> new ArrayList<>());
      sequences.add(message.sequence());
      return Collections.frequency(sequences, message.sequence()) <= MAX_LOST_PER_MESSAGE
          && random.nextDouble() < lost;
    }

    @Override
    public void close() {}
  }

  private final class Memory implements Confirmations {
    @Override
    public boolean contains(long number) {
      return confirmed.contains(number);
    }

    @Override
    public void add(PendingMessage pending, Receipt.Stored stored) {
      assertThat(confirmed.add(pending.number())).isTrue();
    }
  }
}
