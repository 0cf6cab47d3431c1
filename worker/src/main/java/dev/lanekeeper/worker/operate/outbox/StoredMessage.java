package dev.lanekeeper.worker.operate.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.Fingerprint;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * A message as a broker stores it. Immutable.
 *
 * @param properties the user and system properties
 * @param bodyHash the hash of the stored bytes, which a producer may have compressed
 */
public record StoredMessage(Map<String, String> properties, Fingerprint bodyHash) {
  // The layout is that of MessageDecoder in RocketMQ 5.5.0.
  private static final int MAGIC_CODE_POSITION = 4;
  private static final int FLAGS_POSITION = 36;
  private static final int BODY_LENGTH_POSITION = 84;
  private static final int IPV6_HOST_FLAGS = 0x30;
  private static final int IPV6_EXTRA_BYTES = 12;
  private static final int MAGIC_CODE_OF_LONG_TOPICS = -626843477;

  public StoredMessage {
    properties = Map.copyOf(properties);
  }

  static StoredMessage decode(byte[] stored) {
    ByteBuffer buffer = ByteBuffer.wrap(stored);
    int ipv6Hosts = Integer.bitCount(buffer.getInt(FLAGS_POSITION) & IPV6_HOST_FLAGS);
    buffer.position(BODY_LENGTH_POSITION + ipv6Hosts * IPV6_EXTRA_BYTES);
    byte[] body = read(buffer, buffer.getInt());
    boolean hasLongTopic = buffer.getInt(MAGIC_CODE_POSITION) == MAGIC_CODE_OF_LONG_TOPICS;
    read(buffer, hasLongTopic ? buffer.getShort() : buffer.get());
    Map<String, String> properties = new HashMap<>();
    for (String property : new String(read(buffer, buffer.getShort()), UTF_8).split("\u0002", -1)) {
      String[] nameAndValue = property.split("\u0001", 2);
      if (nameAndValue.length == 2) {
        properties.put(nameAndValue[0], nameAndValue[1]);
      }
    }
    return new StoredMessage(properties, Fingerprint.of(null, body));
  }

  private static byte[] read(ByteBuffer buffer, int length) {
    byte[] bytes = new byte[length];
    buffer.get(bytes);
    return bytes;
  }
}
