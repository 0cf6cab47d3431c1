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
 * <p>All text attributes accept {@code ${...}} placeholders. They override {@code lanekeeper.*},
 * and are overridden by {@code lanekeeper.consumers.GROUP.*} and {@code
 * lanekeeper.consumers.GROUP.topics.TOPIC.*}. An empty attribute sets nothing.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Component
public @interface LaneListener {
  /** The topic to receive from. */
  String topic();

  /** An ordered RocketMQ consumer group. Listeners of other topics may have the same one. */
  String consumerGroup();

  /**
   * Whether each message is applied exactly once, in a transaction that surrounds the method and
   * records the message.
   *
   * <p>With {@code false}, the method runs as under rocketmq-spring: it keeps its own transactions,
   * and needs neither key. A crash between its commit and the record repeats the message. Start
   * with this for an existing listener.
   */
  boolean transactional() default true;

  /** The message field that contains the message group, such as {@code json:/customer}. */
  String groupKey() default "";

  /**
   * The message field that contains the event's id, such as {@code json:/eventId}. By default,
   * messages must be CloudEvents, and their source and id are used. A listener that is not {@link
   * #transactional} uses the RocketMQ message id.
   */
  String dedupKey() default "";

  /** The message field that contains the sequence number, such as {@code json:/version}. */
  String sequenceKey() default "";

  /**
   * The message field that contains the type, which selects the handler method. The default is the
   * CloudEvents type or the tag.
   */
  String typeKey() default "";

  /** The tags to receive, such as {@code purchase || refund}. The default is all tags. */
  String tags() default "";

  /**
   * An SQL92 condition on the properties of the messages to receive, such as {@code region = 'eu'}.
   * It replaces {@link #tags}. The brokers need {@code enablePropertyFilter=true}.
   */
  String sqlFilter() default "";

  /**
   * The most messages that share a transaction, such as {@code 32}. This is much faster under load,
   * if the handlers are quick and use only the database. The JPA persistence context is cleared
   * between them. The default is 1, or 256 for a listener with a batch method.
   */
  String messagesPerTransaction() default "";

  /**
   * The database that has this listener's inbox, and to which its handlers write: the name of a
   * {@code DataSource} bean, or of a data source of dynamic-datasource as in {@code @DS}. The
   * default is the data source of the {@link #transactionManager}.
   */
  String dataSource() default "";

  /**
   * The name of the transaction manager bean. The default is the manager of the {@link
   * #dataSource}, or else the primary one.
   */
  String transactionManager() default "";
}
