package dev.lanekeeper.worker.handler.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.IdempotencyKey;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.Locale;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.hc.core5.http.HttpRequest;

/**
 * Signs requests according to Standard Webhooks 1.0.0, so that receivers can use existing
 * libraries: HMAC-SHA256 over ID, timestamp and body. The ID is the message's idempotency key.
 * Immutable and thread-safe.
 */
public final class Signature {
  private static final String ALGORITHM = "HmacSHA256";
  private static final String BASE64_PREFIX = "whsec_";
  private static final int MIN_SECRET_BYTES = 24;

  private final SecretKeySpec secret;
  private final boolean isPlainText;

  private Signature(byte[] secret, boolean isPlainText) {
    this.secret = new SecretKeySpec(secret, ALGORITHM);
    this.isPlainText = isPlainText;
  }

  /**
   * Parses a secret: {@code whsec_} followed by base64, or any other text, which is used as UTF-8.
   *
   * @throws IllegalArgumentException if it is shorter than 24 bytes, or the base64 is invalid
   */
  public static Signature of(String text) {
    boolean isPlainText = !text.startsWith(BASE64_PREFIX);
    byte[] secret =
        isPlainText ? text.getBytes(UTF_8) : decoded(text.substring(BASE64_PREFIX.length()));
    if (secret.length < MIN_SECRET_BYTES) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "it has %d bytes; at least %d are needed",
              secret.length,
              MIN_SECRET_BYTES));
    }
    return new Signature(secret, isPlainText);
  }

  /** Returns whether the secret is used as UTF-8, although the standard's libraries decode it. */
  boolean isPlainText() {
    return isPlainText;
  }

  private static byte[] decoded(String base64) {
    try {
      return Base64.getDecoder().decode(base64);
    } catch (IllegalArgumentException malformed) {
      // Omit the cause, because its message could reveal part of the secret.
      throw new IllegalArgumentException("the text after whsec_ is not base64");
    }
  }

  void sign(HttpRequest request, IdempotencyKey key, Instant now, byte[] body) {
    String id = key.value();
    String time = Long.toString(now.getEpochSecond());
    request.addHeader("webhook-id", id);
    request.addHeader("webhook-timestamp", time);
    request.addHeader("webhook-signature", "v1," + hmac(id + "." + time + ".", body));
  }

  private String hmac(String head, byte[] body) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(secret);
      mac.update(head.getBytes(UTF_8));
      return Base64.getEncoder().encodeToString(mac.doFinal(body));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("every Java platform has " + ALGORITHM, impossible);
    }
  }

  /** Returns only the algorithm, to keep the secret out of logs. */
  @Override
  public String toString() {
    return ALGORITHM;
  }
}
