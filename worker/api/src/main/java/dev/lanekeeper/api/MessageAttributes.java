package dev.lanekeeper.api;

/**
 * Names of the message properties that contain the attributes of a CloudEvent (binary mode).
 *
 * <p>They follow the CloudEvents SDK for Java: {@link #PREFIX}, then the name of the attribute. The
 * SDK writes extensions without the prefix, but reads them only with it. The worker reads both
 * forms, and the producer tool writes both.
 */
public final class MessageAttributes {
  public static final String PREFIX = "CE_";
  public static final String SPEC_VERSION = "CE_specversion";
  public static final String ID = "CE_id";
  public static final String SOURCE = "CE_source";
  public static final String TYPE = "CE_type";
  public static final String SUBJECT = "CE_subject";
  public static final String TIME = "CE_time";
  public static final String CONTENT_TYPE = "CE_contenttype";

  /** Extension: the CloudEvents partition key, which is set to the message group. */
  public static final String PARTITION_KEY = "partitionkey";

  /** Extension: the position in the message group, a decimal integer from 1. */
  public static final String SEQUENCE = "sequence";

  /** Extension: {@code true} for the last message of a group. */
  public static final String LAST_IN_SEQUENCE = "lastinsequence";

  /** Extension: the W3C trace context. */
  public static final String TRACE_PARENT = "traceparent";

  public static final String JSON = "application/json";

  private MessageAttributes() {}
}
