package dev.lanekeeper.core.store.effect;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import org.jdbi.v3.core.mapper.Nested;

/** Identifies an effect: a call to another service that is made for one message. Immutable. */
public record EffectKey(String consumerGroup, @Nested DedupKey dedupKey) {

  /**
   * The effect's name in the {@code effect} table and in the idempotency key. It is constant,
   * although the table would allow several named effects for one message.
   */
  static final String NAME = "call";

  public static EffectKey of(Message message) {
    return new EffectKey(message.consumerGroup(), message.dedupKey());
  }

  /**
   * Returns the key by which the called service recognizes a repeated call. It is the same for
   * every attempt, process and redelivery: the hexadecimal SHA-256 of the consumer group, the dedup
   * key and the effect's name. Each part has a length prefix, because plain concatenation would be
   * ambiguous.
   */
  public IdempotencyKey idempotencyKey() {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      for (String part : List.of(consumerGroup, dedupKey.source(), dedupKey.id(), NAME)) {
        byte[] bytes = part.getBytes(UTF_8);
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes.length));
        digest.update(bytes);
      }
      return new IdempotencyKey(HexFormat.of().formatHex(digest.digest()));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every Java platform has SHA-256", impossible);
    }
  }
}
