package dev.lanekeeper.testkit;

import static dev.lanekeeper.testkit.DeliveryResult.APPLIED;
import static dev.lanekeeper.testkit.DeliveryResult.DUPLICATE;
import static dev.lanekeeper.testkit.DeliveryResult.HELD;
import static dev.lanekeeper.testkit.DeliveryResult.PARKED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.MessageInterceptor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.h2.jdbcx.JdbcDataSource;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ParameterizedClass
@ValueSource(strings = {"PostgreSQL", "MySQL", "MySQL;DATABASE_TO_LOWER=TRUE"})
class TestConsumerIT {
  private final JdbcDataSource dataSource = new JdbcDataSource();
  private final Handle database;
  private final List<String> calls = new ArrayList<>();
  private Optional<Exception> failure = Optional.empty();

  TestConsumerIT(String mode) {
    dataSource.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";MODE=" + mode);
    database = Jdbi.open(dataSource);
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void messagesAreAppliedOnceAndInOrderWithoutThreads() {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    TestConsumer consumer = TestConsumer.of(dataSource, this::forward);
    TestMessage first = step(1);
    assertThat(Stream.of(step(3), step(2), first, first, first.resent()).map(consumer::deliver))
        .containsExactly(HELD, HELD, APPLIED, DUPLICATE, DUPLICATE);
    assertThat(consumer.sent("out"))
        .map(SentMessage::toString)
        .containsExactly("a #1 step 1", "a #2 step 2", "a #3 step 3");
    assertThat(Thread.getAllStackTraces().keySet()).isSubsetOf(before);
  }

  @Test
  void failureBeforeTheCommitLeavesNothingAndUsesNoAttempt() {
    TestConsumer consumer = consumer(builder -> builder.set("max-attempts", 1));
    TestMessage message = step(1);
    consumer.failBeforeCommit(message);
    assertThat(consumer.sent("out")).isEmpty();
    assertThat(consumer.deliver(message)).isEqualTo(APPLIED);
    assertThat(calls).hasSize(2);
    assertThat(consumer.sent("out")).hasSize(1);
    assertThatThrownBy(() -> consumer.failBeforeCommit(message))
        .hasMessageContaining("did not reach the commit");
  }

  @Test
  void parkedGroupIsRedrivenAfterTheRepair() {
    TestConsumer consumer =
        consumer(builder -> builder.set("backoff-initial", "1h").set("backoff-max", "1h"));
    failure = Optional.of(new IOException("broken"));
    assertThat(Stream.of(step(1), step(2)).map(consumer::deliver)).containsExactly(PARKED, HELD);
    assertThat(consumer.failures()).hasSize(5).containsOnly(failure.get());
    assertThat(consumer.redrive("a")).isFalse();
    failure = Optional.empty();
    assertThat(consumer.redrive("a")).isTrue();
    assertThat(consumer.sent("out")).map(SentMessage::text).containsExactly("1", "2");
  }

  @Test
  void batchHandlerGetsListsThatAreNarrowedDownToTheMessageAtFault() {
    List<List<Long>> batches = new ArrayList<>();
    BatchHandler handler =
        (messages, _) -> {
          batches.add(messages.stream().map(message -> message.sequence().getAsLong()).toList());
          if (batches.getLast().contains(4L)) {
            throw new RejectedMessageException("no");
          }
        };
    TestConsumer consumer = TestConsumer.of(dataSource, handler);

    assertThat(consumer.deliverAll(List.of(step(1), step(2), step(3), step(4))))
        .containsExactly(APPLIED, APPLIED, APPLIED, PARKED);

    assertThat(batches)
        .containsExactly(
            List.of(1L, 2L, 3L, 4L), List.of(1L, 2L), List.of(3L, 4L), List.of(3L), List.of(4L));
    assertThat(consumer.failures()).hasSize(1);
  }

  @Test
  void interceptorOfSingleMessagesSeesEachMessageOfABatchHandler() {
    List<Integer> sizes = new ArrayList<>();
    BatchHandler handler = (messages, _) -> sizes.add(messages.size());
    MessageInterceptor interceptor =
        (message, invocation) -> {
          calls.add(message.messageGroup());
          invocation.proceed();
        };

    TestConsumer.of(
            Lanekeeper.builder(dataSource)
                .consumer("test", "test", it -> it.handler(handler).interceptor(interceptor))
                .build(),
            "test")
        .deliverAll(List.of(step(1), step(2)));

    assertThat(sizes).containsExactly(1, 1);
    assertThat(calls).hasSize(2);
  }

  @Test
  void lastingOutageFailsTheTest() {
    failure = Optional.of(new EnvironmentException("down", Duration.ofHours(1), null));
    assertThatThrownBy(() -> consumer(_ -> {}).deliver(step(1))).hasRootCauseMessage("down");
  }

  @Test
  void plainMessagesGetTheirKeysFromTheSettings() {
    TestConsumer consumer =
        consumer(builder -> builder.set("dedup-key", "key").set("group-key", "json:/customer"));
    TestMessage message = TestMessage.plain("", "paid", "{\"customer\":\"c-7\"}").withKey("k");
    assertThat(Stream.of(message, message.resent()).map(consumer::deliver))
        .containsExactly(APPLIED, DUPLICATE);
    assertThat(consumer.sent("out")).map(SentMessage::messageGroup).containsExactly("c-7");
  }

  @Test
  void unreadableDedupKeyIsAFailureThatNamesTheKey() {
    TestConsumer consumer = consumer(builder -> builder.set("dedup-key", "json:/eventId"));

    assertThat(consumer.deliver(TestMessage.plain("a", "paid", "{}"))).isEqualTo(PARKED);

    assertThat(calls).isEmpty();
    assertThat(consumer.failures())
        .singleElement()
        .isInstanceOf(RejectedMessageException.class)
        .asString()
        .contains("/eventId");
  }

  @Test
  void conflictIsAFailureAlsoAfterAnAttemptOfAnotherMessageHasFailed() {
    TestConsumer consumer =
        TestConsumer.of(
            dataSource,
            (_, _) -> {
              calls.add("handler");
              if (calls.size() == 1) {
                throw new IOException("broken");
              }
              return Optional.empty();
            });
    consumer.deliver(step(1));

    assertThat(consumer.deliver(TestMessage.event("a", "step", "2").withSequence(1)))
        .isEqualTo(PARKED);

    assertThat(consumer.failures()).hasSize(2).last().asString().contains("conflict");
  }

  @Test
  void failureBeforeTheCommitRunsTheRollbackHook() {
    TestConsumer consumer =
        TestConsumer.of(
            dataSource,
            (_, handle) -> {
              handle.afterCommit(() -> calls.add("commit"));
              handle.afterRollback(() -> calls.add("rollback"));
              return Optional.empty();
            });
    TestMessage message = step(1);

    consumer.failBeforeCommit(message);
    consumer.deliver(message);

    assertThat(calls).containsExactly("rollback", "commit");
  }

  @Test
  void interceptorsSurroundTheHandlerInTheirOrder() {
    consumer(builder -> builder.interceptor(recording("outer")).interceptor(recording("inner")))
        .deliver(step(1));
    assertThat(calls).containsExactly("outer", "inner", "handler", "inner", "outer");
  }

  @Test
  void interceptorCannotHideAFailure() {
    failure = Optional.of(new IOException("broken"));
    TestConsumer consumer =
        consumer(builder ->
            builder.interceptor(
                (_, invocation) -> assertThatThrownBy(invocation::proceed).hasMessage("broken")));
    assertThat(consumer.deliver(step(1))).isEqualTo(PARKED);
    assertThat(consumer.sent("out")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void interceptorMustProceedOnce(int times) {
    TestConsumer consumer =
        consumer(builder ->
            builder.interceptor((_, invocation) -> {
              for (int i = 0; i < times; i++) {
                invocation.proceed();
              }
            }));
    assertThat(consumer.deliver(step(1))).isEqualTo(PARKED);
    assertThat(consumer.failures().get(0)).hasMessageContaining("proceed()");
  }

  private MessageInterceptor recording(String name) {
    return (_, invocation) -> {
      calls.add(name);
      invocation.proceed();
      calls.add(name);
    };
  }

  private TestConsumer consumer(Consumer<Lanekeeper.ConsumerBuilder> settings) {
    return TestConsumer.of(
        Lanekeeper.builder(dataSource)
            .consumer("in", "steps", settings.andThen(builder -> builder.handler(this::forward)))
            .build(),
        "steps");
  }

  private Optional<String> forward(Message message, Handle handle) throws Exception {
    calls.add("handler");
    handle.execute(
        """
        insert into outbox (topic, message_group, sequence, source, event_id, type, body)
        values ('out', ?, (select count(*) + 1 from outbox), '/test', random_uuid(), ?, ?)
        """,
        message.messageGroup(),
        message.type(),
        message.body());
    if (failure.isPresent()) {
      throw failure.get();
    }
    return Optional.empty();
  }

  private static TestMessage step(int number) {
    return TestMessage.event("a", "step", Integer.toString(number)).withSequence(number);
  }
}
