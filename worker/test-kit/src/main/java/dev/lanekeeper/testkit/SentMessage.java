package dev.lanekeeper.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

/** A committed message in the outbox. Immutable. */
public final class SentMessage {
  private final String messageGroup;
  private final long sequence;
  private final String type;
  private final byte[] body;

  SentMessage(String messageGroup, long sequence, String type, byte[] body) {
    this.messageGroup = messageGroup;
    this.sequence = sequence;
    this.type = type;
    this.body = body;
  }

  public String messageGroup() {
    return messageGroup;
  }

  /** Returns the position in the message group, from 1. */
  public long sequence() {
    return sequence;
  }

  public String type() {
    return type;
  }

  public byte[] body() {
    return body.clone();
  }

  /** Returns the body as UTF-8 text. */
  public String text() {
    return new String(body, UTF_8);
  }

  @Override
  public String toString() {
    return messageGroup + " #" + sequence + " " + type + " " + text();
  }
}
