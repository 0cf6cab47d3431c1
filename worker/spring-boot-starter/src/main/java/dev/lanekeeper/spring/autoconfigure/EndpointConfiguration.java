package dev.lanekeeper.spring.autoconfigure;

import dev.lanekeeper.engine.Lanekeeper;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** The endpoint for the actuator of Spring Boot 3 and 4. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
class EndpointConfiguration {
  @Bean
  @ConditionalOnAvailableEndpoint
  LanekeeperEndpoint lanekeeperEndpoint(Lanekeeper engine, ApplicationContext context) {
    EndpointExposure.warnIfOpen(context);
    Environment environment = context.getEnvironment();
    return new LanekeeperEndpoint(
        engine,
        EndpointAccess.allowsActions(environment),
        EndpointAccess.showsPayloads(environment));
  }
}
