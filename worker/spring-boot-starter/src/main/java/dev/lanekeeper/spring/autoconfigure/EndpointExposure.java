package dev.lanekeeper.spring.autoconfigure;

import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;

/** Warns if anybody who reaches the service can read parked groups. Stateless. */
final class EndpointExposure {
  private static final Logger log = LoggerFactory.getLogger(EndpointExposure.class);

  private static final String EXPOSURE = "management.endpoints.web.exposure.";

  /** The beans of Spring Security for servlets and for WebFlux. */
  private static final List<String> SECURITY_BEANS =
      List.of(
          "springSecurityFilterChain",
          "org.springframework.security.config.annotation.web.reactive.WebFluxSecurityConfiguration.WebFilterChainFilter");

  private EndpointExposure() {}

  static void warnIfOpen(ApplicationContext context) {
    Binder properties = Binder.get(context.getEnvironment());
    if (selects(properties, "include")
        && !selects(properties, "exclude")
        && usesServicePort(properties)
        && SECURITY_BEANS.stream().noneMatch(context::containsBean)) {
      log.warn(
          "the actuator endpoint lanekeeper shows parked groups to anybody who reaches this service's port."
              + " Set {}exclude=lanekeeper, move it with management.server.port, or protect it with Spring Security",
          EXPOSURE);
    }
  }

  private static boolean selects(Binder properties, String list) {
    return Stream.of(properties.bind(EXPOSURE + list, String[].class).orElse(new String[0]))
        .anyMatch(id -> id.equals("*") || id.equalsIgnoreCase("lanekeeper"));
  }

  private static boolean usesServicePort(Binder properties) {
    int servicePort = properties.bind("server.port", Integer.class).orElse(8080);
    return properties
        .bind("management.server.port", Integer.class)
        .map(port -> port > 0 && port == servicePort)
        .orElse(true);
  }
}
