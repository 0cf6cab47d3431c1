package dev.lanekeeper.api;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.internal.EventIds;
import java.util.Optional;

/** A message to send through the {@link Outbox}. Immutable; do not change the bytes of the body. */
public final class OutboxMessage {
  private final String topic;
  private final String messageGroup;
  private final String type;
  private final byte[] body;
  private final String id;
  private final String source;
  private final String contentType;
  private final String tag;
  private final Optional<String> subject;
  private final Optional<String> traceParent;
  private final boolean lastInSequence;

  private OutboxMessage(Builder builder) {
    this.topic = builder.topic;
    this.messageGroup = builder.messageGroup;
    this.type = builder.type;
    this.body = builder.body;
    this.id = builder.id.orElseGet(() -> EventIds.next(topic, messageGroup, type));
    this.source = builder.source;
    this.contentType = builder.contentType;
    this.tag = builder.tag;
    this.subject = builder.subject;
    this.traceParent = builder.traceParent;
    this.lastInSequence = builder.lastInSequence;
  }

  /**
   * Returns a builder with the mandatory parts of a message.
   *
   * @param messageGroup the ordering key, at most 63 bytes in UTF-8
   * @param type what a handler gets as {@link Message#type}
   * @param body from 1 byte to 4 MiB
   */
  public static Builder builder(String topic, String messageGroup, String type, byte[] body) {
    return new Builder(topic, messageGroup, type, body);
  }

  public String topic() {
    return topic;
  }

  public String messageGroup() {
    return messageGroup;
  }

  public String type() {
    return type;
  }

  public byte[] body() {
    return body;
  }

  public String id() {
    return id;
  }

  public String source() {
    return source;
  }

  public String contentType() {
    return contentType;
  }

  public String tag() {
    return tag;
  }

  public Optional<String> subject() {
    return subject;
  }

  public Optional<String> traceParent() {
    return traceParent;
  }

  public boolean lastInSequence() {
    return lastInSequence;
  }

  /** Describes the message for logs, without its body. */
  @Override
  public String toString() {
    return "message " + type + " of group " + messageGroup + " for topic " + topic;
  }

  /** Collects the optional parts of a message. Not thread-safe. */
  public static final class Builder {
    private final String topic;
    private final String messageGroup;
    private final String type;
    private final byte[] body;
    private Optional<String> id = Optional.empty();
    private String source = "/outbox";
    private String contentType = MessageAttributes.JSON;
    private String tag;
    private Optional<String> subject = Optional.empty();
    private Optional<String> traceParent = Optional.empty();
    private boolean lastInSequence;

    private Builder(String topic, String messageGroup, String type, byte[] body) {
      this.topic = requireNonNull(topic, "topic");
      this.messageGroup = requireNonNull(messageGroup, "messageGroup");
      this.type = requireNonNull(type, "type");
      this.body = requireNonNull(body, "body");
      this.tag = type;
    }

    /**
     * Sets the id of the event. The outbox refuses a second message with the same topic, source and
     * this id while it keeps the first one.
     *
     * <p>The default is a UUID. If {@link #build} is called on the thread of a handler, it is
     * derived from the incoming message, so that handling that message again sends a duplicate.
     * Otherwise it is random.
     */
    public Builder id(String id) {
      this.id = Optional.of(id);
      return this;
    }

    /** Sets the CloudEvents source, a URI reference. The default is {@code /outbox}. */
    public Builder source(String source) {
      this.source = requireNonNull(source, "source");
      return this;
    }

    /** Sets the media type of the body. The default is {@code application/json}. */
    public Builder contentType(String contentType) {
      this.contentType = requireNonNull(contentType, "contentType");
      return this;
    }

    /** Sets the RocketMQ tag, by default the type. An empty string means no tag. */
    public Builder tag(String tag) {
      this.tag = requireNonNull(tag, "tag");
      return this;
    }

    /** Sets the CloudEvents subject. */
    public Builder subject(String subject) {
      this.subject = Optional.of(subject);
      return this;
    }

    /** Sets the W3C trace context. The default is that of the current OpenTelemetry span. */
    public Builder traceParent(String traceParent) {
      this.traceParent = Optional.of(traceParent);
      return this;
    }

    /** Marks the message as the last one of its group. */
    public Builder lastInSequence() {
      this.lastInSequence = true;
      return this;
    }

    public OutboxMessage build() {
      return new OutboxMessage(this);
    }
  }
}
