package dev.lanekeeper.core.lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestOptions;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Orders that change the same few stock rows, so that concurrent batches deadlock. */
class ContentionIT {

  private static final int HANDLERS = 4;
  private static final int ORDERS = 1200;
  private static final int ARTICLES = 10;
  private static final String LOCK = "update stock set sold = sold where id = ?";

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void onlyTheFirstBatchesDeadlock(DatabaseProduct product) throws Exception {
    try (ProcessingFixture fixture =
        new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE)) {
      fixture
          .database()
          .jdbi()
          .useHandle(handle -> {
            handle.execute("create table stock (id integer primary key, sold integer)");
            IntStream.range(0, ARTICLES + HANDLERS)
                .forEach(id -> handle.execute("insert into stock values (?, 0)", id));
          });
      int[] articles = new Random(TestOptions.seed(1)).ints(ORDERS, 0, ARTICLES).toArray();
      AtomicInteger calls = new AtomicInteger();
      CyclicBarrier allHoldALock = new CyclicBarrier(HANDLERS);
      fixture.handlerDoes((message, handle) -> {
        // By chance, a single deadlock can end the sharing. These calls make two at once.
        int call = calls.getAndIncrement();
        if (call < HANDLERS) {
          handle.execute(LOCK, ARTICLES + call);
          allHoldALock.await(1, TimeUnit.MINUTES);
          handle.execute(LOCK, ARTICLES + (call ^ 1));
        }
        handle.execute(
            "update stock set sold = sold + 1 where id = ?",
            articles[Integer.parseInt(message.messageGroup())]);
        return Optional.empty();
      });
      fixture.setMessagesPerTransaction(16);

      try (LaneWorker worker = new LaneWorker(fixture, HANDLERS)) {
        Submission orders =
            worker.submit(
                IntStream.range(0, ORDERS)
                    .mapToObj(order -> Messages.unsequenced(Integer.toString(order), "1"))
                    .toArray(RawMessage[]::new));
        await().atMost(Duration.ofMinutes(3)).until(orders::hasEnded);
      }

      assertThat(fixture.query("select sum(sold) from stock"))
          .containsExactly(Integer.toString(ORDERS));
      assertThat(fixture.shared())
          .filteredOn(committed -> !committed)
          .hasSizeBetween(2, 3 * HANDLERS);
    }
  }
}
