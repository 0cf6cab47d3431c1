package dev.lanekeeper.spring.autoconfigure;

import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches unless {@code lanekeeper.enabled} is false. With Spring Boot's condition, an empty
 * variable would hide that value. Stateless.
 */
final class EnabledCondition implements Condition {
  @Override
  public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
    return new LanekeeperProperties(context.getEnvironment())
        .find("enabled", String.class)
        .filter("false"::equalsIgnoreCase)
        .isEmpty();
  }
}
