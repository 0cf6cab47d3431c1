package com.example.listeners;

import dev.lanekeeper.spring.LaneListener;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;

/** A service with the {@link Shapes} of public listeners. Its profile selects their annotations. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({
  Records.class,
  ConsumedMarker.class,
  Before.class,
  StepOne.class,
  StepTwo.class,
  Payments.class
})
public class ListenerService {

  public static void main(String[] arguments) {
    ApplicationContext context = SpringApplication.run(ListenerService.class, arguments);
    System.out.println(
        "ready: "
            + context.getBeanProvider(HealthIndicator.class).stream()
                .map(HealthIndicator::health)
                .toList());
  }

  @Bean
  @Profile("refused")
  @LaneListener(topic = "${topic}", consumerGroup = "${topic}", transactional = false)
  Shapes.TenantWithHook refused() {
    return new Shapes.TenantWithHook();
  }

  @Bean
  @Profile("crash")
  @LaneListener(topic = "${topic}", consumerGroup = "${topic}", transactional = false)
  Shapes.Crash crash() {
    return new Shapes.Crash();
  }
}
