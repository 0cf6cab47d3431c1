package dev.lanekeeper.spring.autoconfigure;

import dev.lanekeeper.engine.Lanekeeper;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The health indicators for the actuator of Spring Boot 4. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(HealthIndicator.class)
class Boot4HealthConfiguration {
  @Bean
  @ConditionalOnMissingBean(name = "lanekeeperHealthIndicator")
  @ConditionalOnEnabledHealthIndicator("lanekeeper")
  HealthIndicator lanekeeperHealthIndicator(Lanekeeper engine) {
    return () -> health(HealthReport.of(engine));
  }

  @Bean
  @ConditionalOnMissingBean(name = "lanekeeperOutboxHealthIndicator")
  @ConditionalOnEnabledHealthIndicator("lanekeeper")
  HealthIndicator lanekeeperOutboxHealthIndicator(Lanekeeper engine) {
    return () -> health(OutboxReport.health(engine));
  }

  private static Health health(HealthReport report) {
    return Health.status(report.status()).withDetails(report.details()).build();
  }
}
