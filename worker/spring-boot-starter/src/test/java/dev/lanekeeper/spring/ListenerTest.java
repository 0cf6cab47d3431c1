package dev.lanekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.MessageInterceptor;
import dev.lanekeeper.testkit.DeliveryResult;
import dev.lanekeeper.testkit.SentMessage;
import dev.lanekeeper.testkit.TestConsumer;
import dev.lanekeeper.testkit.TestMessage;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Positive;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.rocketmq.spring.core.RocketMQListener;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.MDC;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.validation.annotation.Validated;

/** How messages reach the methods of a listener. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ListenerTest {
  @AutoClose
  private final ConfigurableApplicationContext context =
      TestApplications.withoutJpa(Beans.class, Calls.class, Points.class, Migrated.class)
          .properties(
              "shop.topic=shop",
              "lanekeeper.max-attempts=4",
              "lanekeeper.dedup-key=key",
              "lanekeeper.defer-after=false",
              "lanekeeper.ignore-types[0]=audit",
              "lanekeeper.consumers.Shop_Points.maxAttempts=2")
          .run();

  private final List<String> calls = context.getBean(Calls.class).list;
  private final TestConsumer points =
      TestConsumer.of(context.getBean(Lanekeeper.class), "Shop_Points");

  record Purchase(@Positive int totalCents) {}

  static class Calls {
    final List<String> list = new ArrayList<>();
  }

  @Transactional
  @Validated
  @LaneListener(topic = "${shop.topic}", consumerGroup = "Shop_Points", dedupKey = "message-id")
  static class Points {
    private final List<String> calls;

    Points(Calls calls) {
      this.calls = calls.list;
    }

    @LaneHandler("purchase")
    void purchase(@Valid Purchase purchase) {
      calls.add(MDC.get("group") + " pays " + purchase.totalCents());
    }

    @LaneHandler("basket")
    void basket(Message message, List<Purchase> basket) {
      calls.add(message.topic() + " " + basket.get(0).totalCents());
    }

    @LaneHandler("failure")
    void fail(String text) throws IOException {
      calls.add(text);
      throw new IOException(text);
    }
  }

  @Transactional
  @LaneListener(topic = "shop", consumerGroup = "migrated", dedupKey = "message-id")
  static class Migrated implements RocketMQListener<Purchase> {
    private final List<String> calls;

    Migrated(Calls calls) {
      this.calls = calls.list;
    }

    @Override
    public void onMessage(Purchase purchase) {
      calls.add("pays " + purchase.totalCents());
    }
  }

  static class Beans {
    @Bean
    ObjectMapper mapper() {
      return new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
    }

    @Bean
    MessageInterceptor logContext() {
      return (message, invocation) -> {
        MDC.put("group", message.messageGroup());
        try {
          invocation.proceed();
        } finally {
          MDC.remove("group");
        }
      };
    }

    @Bean
    @LaneListener(topic = "shop", consumerGroup = "mail")
    EffectHandler mail(Calls calls) {
      return new EffectHandler() {
        @Override
        public Optional<String> call(Message message, IdempotencyKey key) {
          return record("call");
        }

        @Override
        public Optional<String> settle(Message message, Optional<String> result, Handle handle) {
          return record("settle");
        }

        private Optional<String> record(String step) {
          calls.list.add(
              step + " " + TransactionSynchronizationManager.isActualTransactionActive());
          return Optional.empty();
        }
      };
    }
  }

  @BeforeEach
  void reset() {
    calls.clear();
  }

  @Test
  void typeSelectsTheMethodAndTheApplicationsMapperReadsThePayload() {
    points.deliver(TestMessage.plain("ada", "purchase", "{\"total_cents\": 5}"));
    points.deliver(TestMessage.plain("ada", "audit", "ignored"));
    points.deliver(TestMessage.plain("ada", "basket", "[{\"total_cents\": 7}]"));

    assertThat(calls).containsExactly("ada pays 5", "shop 7");
  }

  @ParameterizedTest
  @CsvSource({
    "purchase, {, is not a valid",
    "purchase, null, its value is null",
    "purchase, {\"total_cents\": -1}, the payload is not valid: purchase.purchase.totalCents",
    "gift, {}, no @LaneHandler method"
  })
  void unusableMessageIsParkedWithoutRetries(String type, String body, String error) {
    int before = points.failures().size();

    assertThat(points.deliver(TestMessage.plain(type + body, type, body)))
        .isEqualTo(DeliveryResult.PARKED);
    assertThat(points.failures().stream().skip(before)).singleElement().asString().contains(error);
  }

  @Test
  void listenerOfRocketMqSpringNeedsOnlyTheOtherAnnotation() {
    TestConsumer.of(context.getBean(Lanekeeper.class), "migrated")
        .deliver(TestMessage.plain("ada", "purchase", "{\"total_cents\": 5}"));

    assertThat(calls).containsExactly("pays 5");
  }

  @Test
  void propertyOfAConsumerOverridesTheGeneralOne() {
    points.deliver(TestMessage.plain("bob", "failure", "attempt"));

    assertThat(calls).containsExactly("attempt", "attempt");
  }

  @Test
  void effectHandlerHasATransactionOnlyToSettle() {
    TestConsumer.of(context.getBean(Lanekeeper.class), "mail")
        .deliver(TestMessage.plain("ada", "purchase", "{}").withKey("1"));

    assertThat(calls).containsExactly("call false", "settle true");
  }

  @Test
  void outboxNeedsATransactionAndUsesTheApplicationsMapper() {
    Runnable send =
        () ->
            context.getBean(OutboxTemplate.class).send("shop", "ada", "purchase", new Purchase(5));

    assertThatThrownBy(send::run).isInstanceOf(IllegalTransactionStateException.class);
    context.getBean(TransactionTemplate.class).executeWithoutResult(_ -> send.run());

    assertThat(points.sent("shop")).map(SentMessage::text).containsExactly("{\"total_cents\":5}");
  }
}
