package dev.lanekeeper.spring.autoconfigure;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * The permitted access to the endpoint, from the properties that Spring Boot has had since 3.4. The
 * starter reads them itself: earlier versions ignore them, and an endpoint that is compiled for
 * those cannot declare that it is read-only by default. Unlike in Spring Boot, {@code enabled=true}
 * does not allow actions, because before 3.4 it can be needed just to read.
 */
enum EndpointAccess {
  NONE,
  READ_ONLY,
  UNRESTRICTED;

  static final String PROPERTY = "management.endpoint.lanekeeper.access";

  static EndpointAccess of(Environment environment) {
    Binder binder = Binder.get(environment);
    boolean isEnabled =
        binder.bind("management.endpoint.lanekeeper.enabled", Boolean.class).orElse(false);
    EndpointAccess general =
        binder.bind("management.endpoints.access.default", EndpointAccess.class).orElse(READ_ONLY);
    EndpointAccess access =
        binder
            .bind(PROPERTY, EndpointAccess.class)
            .orElse(general == NONE && isEnabled ? READ_ONLY : general);
    EndpointAccess max =
        binder
            .bind("management.endpoints.access.max-permitted", EndpointAccess.class)
            .orElse(UNRESTRICTED);
    return access.compareTo(max) <= 0 ? access : max;
  }

  /** Matches unless the access is {@link #NONE}. */
  static final class IsPermitted implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return of(context.getEnvironment()) != NONE;
    }
  }
}
