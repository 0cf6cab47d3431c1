package dev.lanekeeper.spring;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.MessageHandler;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.stereotype.Component;

/**
 * Makes a bean the consumer of a topic. The bean either has {@link LaneHandler} methods, or
 * implements {@link MessageHandler} or {@link EffectHandler}. It must be thread-safe.
 *
 * <p>All attributes accept {@code ${...}} placeholders. They override {@code lanekeeper.*}, and are
 * overridden by {@code lanekeeper.consumers.GROUP.*}. An empty attribute sets nothing.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Component
public @interface LaneListener {
  /** The topic to receive from. */
  String topic();

  /** An ordered RocketMQ consumer group that no other listener uses. */
  String consumerGroup();

  /** The source of the ordering key, such as {@code json:/customer}. */
  String groupKey() default "";

  /** The source of the event's id, such as {@code json:/eventId}. The default needs CloudEvents. */
  String dedupKey() default "";

  /** The source of the event's position in its group, such as {@code json:/version}. */
  String sequenceKey() default "";

  /**
   * The source of the type that selects a method. The default is the CloudEvents type or the tag.
   */
  String typeKey() default "";

  /** The tags to receive, such as {@code purchase || refund}. The default is all tags. */
  String tags() default "";
}
