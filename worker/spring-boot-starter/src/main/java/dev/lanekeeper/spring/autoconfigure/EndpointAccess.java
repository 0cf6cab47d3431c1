package dev.lanekeeper.spring.autoconfigure;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Decides whether the endpoint shows payloads and runs actions. Spring Boot's own rule is too wide
 * for actions: it takes {@code enabled=true} and {@code enabled-by-default=true} for unrestricted
 * access. Stateless.
 */
final class EndpointAccess {
  static final String PROPERTY = "management.endpoint.lanekeeper.access";
  static final String SHOW_PAYLOADS = "management.endpoint.lanekeeper.show-payloads";

  private EndpointAccess() {}

  static boolean showsPayloads(Environment environment) {
    return Binder.get(environment).bind(SHOW_PAYLOADS, Boolean.class).orElse(false);
  }

  static boolean allowsActions(Environment environment) {
    Binder binder = Binder.get(environment);
    Access general =
        binder.bind("management.endpoints.access.default", Access.class).orElse(Access.READ_ONLY);
    Access max =
        binder
            .bind("management.endpoints.access.max-permitted", Access.class)
            .orElse(Access.UNRESTRICTED);
    return binder.bind(PROPERTY, Access.class).orElse(general).cap(max) == Access.UNRESTRICTED;
  }
}
