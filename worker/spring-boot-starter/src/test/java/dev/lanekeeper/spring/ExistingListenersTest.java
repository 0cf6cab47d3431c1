package dev.lanekeeper.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.engine.LaneConsumer;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.MessageInterceptor;
import dev.lanekeeper.engine.ParkedGroupDetails;
import dev.lanekeeper.testkit.DeliveryResult;
import dev.lanekeeper.testkit.TestConsumer;
import dev.lanekeeper.testkit.TestMessage;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.spring.core.RocketMQListener;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.aop.Advisor;
import org.springframework.aop.MethodBeforeAdvice;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** What listeners that were written for rocketmq-spring get, and what the start reports of them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExistingListenersTest {

  private static final List<Object> CALLS = new CopyOnWriteArrayList<>();

  @AutoClose private final RecordedLog log = new RecordedLog();

  @AutoClose
  private final ConfigurableApplicationContext context =
      TestApplications.withoutJpa(
              Untyped.class,
              Basket.class,
              Disabled.class,
              DisabledStepTwo.class,
              StepTwo.class,
              Beans.class)
          .initializers(_ -> log.attach())
          .properties(
              "lanekeeper.local-delivery=true",
              "lanekeeper.mode=pull",
              "lanekeeper.harmless-advice=" + Timing.class.getName(),
              "rocketmq.name-server=rocketmq.invalid:9876",
              "rocketmq.consumer.listeners.Off_Group.Shop_Topic=false",
              "rocketmq.consumer.listeners.off.shop=false")
          .run();

  private final Lanekeeper engine = context.getBean(Lanekeeper.class);

  record Purchase(int totalCents) {}

  static class Recording<T> implements RocketMQListener<T> {
    @Override
    public void onMessage(T payload) {
      CALLS.add(payload);
    }
  }

  @LaneListener(topic = "shop", consumerGroup = "untyped", transactional = false)
  static class Untyped extends Recording<Object> {
    @Override
    @Transactional(propagation = Propagation.NEVER)
    public void onMessage(Object payload) {
      super.onMessage(payload);
    }
  }

  @LaneListener(topic = "shop", consumerGroup = "basket", transactional = false)
  static class Basket implements RocketMQListener<List<Purchase>> {
    @Override
    public void onMessage(List<Purchase> purchases) {
      CALLS.add(purchases);
    }
  }

  @LaneListener(topic = "Shop_Topic", consumerGroup = "Off_Group", transactional = false)
  static class Disabled extends Recording<String> {}

  @LaneListener(topic = "shop", consumerGroup = "off")
  static class DisabledStepTwo extends Recording<String> {}

  @LaneListener(topic = "shop", consumerGroup = "two")
  static class StepTwo implements RocketMQListener<Message> {
    @Override
    public void onMessage(Message message) {
      CALLS.add(new String(message.getBody(), UTF_8));
    }
  }

  static class Marker implements MethodBeforeAdvice {
    @Override
    public void before(Method method, Object[] arguments, @Nullable Object target) {}
  }

  static class Timing extends Marker {}

  static class Beans {
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static Advisor marker() {
      return around("onMessage", new Marker());
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static Advisor timing() {
      return around("onMessage", new Timing());
    }

    private static Advisor around(String method, Marker advice) {
      NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor(advice);
      advisor.setMappedName(method);
      return advisor;
    }

    @Bean
    MessageInterceptor interceptor() {
      return (_, invocation) -> {
        CALLS.add("intercepted");
        invocation.proceed();
      };
    }
  }

  @BeforeEach
  void reset() {
    CALLS.clear();
  }

  @Test
  void stepOneNeedsNoKeysAndCallsOnceWithAString() {
    TestConsumer consumer = TestConsumer.of(engine, "untyped");
    TestMessage message = TestMessage.plain("ada", "", "{}").withProperty("sequence", "7");

    assertThat(consumer.deliverAll(List.of(message, message)))
        .containsExactly(DeliveryResult.APPLIED, DeliveryResult.DUPLICATE);
    assertThat(CALLS).containsExactly("intercepted", "{}");
  }

  @Test
  void stepOneConvertsAsRocketMqSpringDoes() {
    TestConsumer.of(engine, "basket")
        .deliver(TestMessage.plain("", "", "[{\"totalCents\": null, \"other\": 1}]"));

    assertThat(CALLS).last().isEqualTo(List.of(new Purchase(0)));
  }

  @Test
  void failureInStepOneQualifiesForRedrivesAndLeavesNoUnknownEffect() {
    TestConsumer.of(engine, "basket").deliver(TestMessage.plain("bob", "", "["));

    assertThat(parked("basket", "bob").reason()).isEqualTo("attempts");
    assertThat(
            context
                .getBean(JdbcTemplate.class)
                .queryForList("select state from effect where message_group = 'bob'", String.class))
        .containsExactly("failed");
  }

  @Test
  void stepTwoTakesRocketMqsMessage() {
    TestConsumer.of(engine, "two").deliver(TestMessage.event("ada", "sale", "{}"));

    assertThat(CALLS).last().isEqualTo("{}");
  }

  @Test
  void errorsOfAParkedGroupNameTheProperty() throws InterruptedException {
    TestConsumer consumer = TestConsumer.of(engine, "two");
    consumer.deliver(TestMessage.plain("eve", "", "{}"));

    assertThat(
            List.of(
                consumer.failures().stream().findFirst().map(Throwable::getMessage),
                parked("two", "eve").error(),
                engine.consumer("two").operations("ann", "test").redriveAll().problem()))
        .allSatisfy(error ->
            assertThat(error.orElseThrow()).contains("lanekeeper.dedup-key").doesNotContain("--"));
  }

  @Test
  void propertySwitchesOffBothKindsOfListener() {
    assertThat(engine.consumers())
        .map(LaneConsumer::consumerGroup)
        .containsExactlyInAnyOrder("untyped", "basket", "two");
  }

  @Test
  void onlyStepTwoGetsAWarningOfAdvice() {
    assertThat(log.linesWith("[" + Marker.class.getName() + "] surrounds"))
        .singleElement()
        .asString()
        .contains("WARN", StepTwo.class.getName());
  }

  private ParkedGroupDetails parked(String consumerGroup, String group) {
    return engine
        .consumer(consumerGroup)
        .operations("ann", "test")
        .parkedGroup(group)
        .orElseThrow();
  }
}
