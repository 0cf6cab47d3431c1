package dev.lanekeeper.core.config;

/** What the inbox keeps of the content of an applied message. */
public enum InboxBody {
  /** The whole body. */
  KEEP,
  /** Only a hash of the body, which still distinguishes duplicates from conflicts. */
  HASH
}
