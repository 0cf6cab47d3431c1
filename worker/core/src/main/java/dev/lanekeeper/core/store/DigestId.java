package dev.lanekeeper.core.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.message.MessageKeys;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The key of an event's digest: 128 bits of the SHA-256 hash of its consumer group and dedup key.
 * It is stored, so no bit of it may change between releases. Immutable.
 */
public record DigestId(long high, long low) {

  public static DigestId of(String consumerGroup, DedupKey key) {
    return hash(consumerGroup, key.source(), key.id());
  }

  /**
   * Returns the id that is the same for each order of the RocketMQ keys in the dedup key. It
   * differs from the id of every dedup key, including the sorted one.
   */
  public static DigestId ofAnyOrder(String consumerGroup, DedupKey key) {
    return hash(consumerGroup, key.source(), MessageKeys.sorted(key.id()), "");
  }

  /** Hashes each text with its length, so that different lists never give the same input. */
  public static DigestId hash(String... texts) {
    MessageDigest sha256 = sha256();
    for (String text : texts) {
      byte[] bytes = text.getBytes(UTF_8);
      sha256.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
      sha256.update(bytes);
    }
    ByteBuffer hash = ByteBuffer.wrap(sha256.digest());
    return new DigestId(hash.getLong(), hash.getLong());
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every Java platform has SHA-256", impossible);
    }
  }
}
