package dev.lanekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.NonTransactionalHandler;
import dev.lanekeeper.spring.autoconfigure.LanekeeperAutoConfiguration;
import dev.lanekeeper.testkit.DeliveryResult;
import dev.lanekeeper.testkit.TestConsumer;
import dev.lanekeeper.testkit.TestMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.rocketmq.spring.core.RocketMQListener;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** What Spring's annotations on a listener say is honoured, or stops the start. */
class ListenerAnnotationsTest {
  @AutoClose
  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();

  record Purchase(int cents) {}

  static class Calls {
    final List<String> all = new ArrayList<>();

    void add(Purchase purchase) {
      boolean isInTransaction = TransactionSynchronizationManager.isActualTransactionActive();
      all.add(purchase.cents() + (isInTransaction ? " in a transaction" : " outside"));
    }
  }

  /** Without Spring Boot's default, a bean with an interface gets a JDK proxy. */
  @EnableTransactionManagement
  static class Application {
    @Bean
    DataSource dataSource() {
      return new DriverManagerDataSource(TestApplications.newH2Url() + ";DB_CLOSE_DELAY=-1");
    }

    @Bean
    PlatformTransactionManager transactionManager(DataSource dataSource) {
      return new JdbcTransactionManager(dataSource);
    }
  }

  @LaneListener(topic = "shop", consumerGroup = "points", transactional = false)
  static class AsyncMethod implements RocketMQListener<Purchase> {
    @Async
    @Override
    public void onMessage(Purchase purchase) {}
  }

  @Async
  @LaneListener(topic = "shop", consumerGroup = "points", transactional = false)
  static class AsyncClass {
    @LaneHandler
    void on() {}
  }

  @LaneListener(topic = "shop", consumerGroup = "points", transactional = false)
  static class AsyncHandler implements NonTransactionalHandler {
    @Async
    @Override
    public void handle(Message message) {}
  }

  @LaneListener(topic = "shop", consumerGroup = "points")
  static class AsyncBatchHandler implements BatchHandler {
    @Async
    @Override
    public void handleBatch(List<Message> messages, Handle handle) {}
  }

  @LaneListener(topic = "shop", consumerGroup = "points", transactional = false)
  static class ReturnsFuture {
    @LaneHandler
    CompletableFuture<String> on() {
      return new CompletableFuture<>();
    }
  }

  @LaneListener(topic = "shop", consumerGroup = "points", transactional = false)
  static class ReturnsPublisher {
    @LaneHandler
    Flow.Publisher<String> on() {
      return new SubmissionPublisher<>();
    }
  }

  @LaneListener(topic = "shop", consumerGroup = "points")
  static class SerializableMethod {
    @LaneHandler
    @Transactional(isolation = Isolation.SERIALIZABLE)
    void on() {}
  }

  @Transactional(isolation = Isolation.REPEATABLE_READ)
  @LaneListener(topic = "shop", consumerGroup = "points")
  static class RepeatableHandler implements MessageHandler {
    @Override
    public Optional<String> handle(Message message, Handle handle) {
      return Optional.empty();
    }
  }

  @LaneListener(topic = "shop", consumerGroup = "points")
  static class SeparateTransaction {
    @LaneHandler
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    void on() {}
  }

  @LaneListener(topic = "shop", consumerGroup = "points")
  static class ReadOnlyWithTimeout {
    @LaneHandler
    @Transactional(readOnly = true, timeoutString = "${points.timeout:5}")
    void on() {}
  }

  @LaneListener(topic = "shop", consumerGroup = "points")
  static class CommitsFailures {
    @LaneHandler
    @Transactional(noRollbackFor = IllegalStateException.class)
    void on() {}
  }

  @LaneListener(topic = "shop", consumerGroup = "points")
  static class HiddenByItsProxy implements Runnable {
    @LaneHandler
    void on() {}

    @Transactional
    @Override
    public void run() {}
  }

  static Stream<Arguments> refusals() {
    return Stream.of(
        arguments(AsyncMethod.class, "AsyncMethod.onMessage has @Async"),
        arguments(AsyncClass.class, "AsyncClass.on has @Async"),
        arguments(AsyncHandler.class, "AsyncHandler.handle has @Async"),
        arguments(AsyncBatchHandler.class, "AsyncBatchHandler.handleBatch has @Async"),
        arguments(ReturnsFuture.class, "ReturnsFuture.on returns a CompletableFuture"),
        arguments(ReturnsPublisher.class, "ReturnsPublisher.on returns a Publisher"),
        arguments(SerializableMethod.class, "SerializableMethod.on sets isolation,"),
        arguments(RepeatableHandler.class, "RepeatableHandler.handle sets isolation,"),
        arguments(SeparateTransaction.class, "SeparateTransaction.on sets propagation,"),
        arguments(ReadOnlyWithTimeout.class, "ReadOnlyWithTimeout.on sets readOnly and timeout,"),
        arguments(CommitsFailures.class, "CommitsFailures.on sets noRollbackFor,"),
        arguments(HiddenByItsProxy.class, "HiddenByItsProxy.on is in no interface"));
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void listenerThatWouldNotRunAsWrittenStopsTheStart(Class<?> listener, String error) {
    assertThatThrownBy(() -> start(listener)).rootCause().hasMessageContaining(error);
  }

  @LaneListener(topic = "shop", consumerGroup = "points", transactional = false)
  record StepOne(Calls calls) implements RocketMQListener<Purchase> {
    @Transactional(isolation = Isolation.SERIALIZABLE, timeout = 30)
    @Override
    public void onMessage(Purchase purchase) {
      calls.add(purchase);
    }
  }

  @Transactional(readOnly = true)
  @LaneListener(topic = "shop", consumerGroup = "points")
  record StepTwo(Calls calls) implements RocketMQListener<Purchase> {
    @Transactional(isolation = Isolation.READ_COMMITTED, rollbackFor = Exception.class)
    @Override
    public void onMessage(Purchase purchase) {
      calls.add(purchase);
    }

    @Async
    void sendMail() {}
  }

  @LaneListener(topic = "shop", consumerGroup = "points")
  record GenericInterface(Calls calls) implements Consumer<Purchase> {
    @LaneHandler
    @Transactional
    @Override
    public void accept(Purchase purchase) {
      calls.add(purchase);
    }
  }

  /** Its call runs outside the message's transaction. */
  @LaneListener(topic = "shop", consumerGroup = "points")
  record Effect(Calls calls) implements EffectHandler {
    @Transactional(isolation = Isolation.SERIALIZABLE)
    @Override
    public Optional<String> call(Message message, IdempotencyKey key) {
      calls.add(new Purchase(5));
      return Optional.empty();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {StepOne.class, StepTwo.class, GenericInterface.class, Effect.class})
  void listenerWithHonouredAttributesIsCalledThroughItsJdkProxy(Class<?> listener) {
    start(listener);

    DeliveryResult result =
        TestConsumer.of(context.getBean(Lanekeeper.class), "points")
            .deliver(TestMessage.event("ada", "purchase", "{\"cents\": 5}"));

    assertThat(context.getBean("listener")).matches(AopUtils::isJdkDynamicProxy);
    assertThat(result).isEqualTo(DeliveryResult.APPLIED);
    assertThat(context.getBean(Calls.class).all).containsExactly("5 in a transaction");
  }

  private void start(Class<?> listener) {
    ConfigurationPropertySources.attach(context.getEnvironment());
    context.registerBean("listener", listener);
    context.register(Application.class, Calls.class, LanekeeperAutoConfiguration.class);
    context.refresh();
  }
}
