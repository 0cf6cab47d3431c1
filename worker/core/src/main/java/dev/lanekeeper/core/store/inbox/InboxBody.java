package dev.lanekeeper.core.store.inbox;

import dev.lanekeeper.core.store.IncomingMessage;

/** What the inbox keeps of the content of an applied message. */
public enum InboxBody {
  /** The whole body. */
  KEEP,
  /** Only a hash of the body, which still distinguishes duplicates from conflicts. */
  HASH;

  /** Returns the message in the form in which the inbox stores it. */
  public IncomingMessage of(IncomingMessage message) {
    return switch (this) {
      case KEEP -> message;
      case HASH -> message.withoutBody();
    };
  }
}
