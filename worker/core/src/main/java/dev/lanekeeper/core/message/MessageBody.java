package dev.lanekeeper.core.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.Fingerprint;
import dev.lanekeeper.api.internal.CanonicalJson;
import dev.lanekeeper.api.internal.JsonTrees;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * The bytes of a message and, on demand, their JSON tree. The tree is used both to extract keys and
 * to compute the fingerprint (a hash of the content), so the body is parsed once. Thread-safe;
 * callers must not change the bytes.
 */
public final class MessageBody {
  private static final int MAX_DIFFERENCES = 10;
  private static final int MAX_POINTER_LENGTH = 80;

  private final byte[] bytes;

  /**
   * The parsed body. The reference is soft, because a tree is several times as large as its text,
   * and many messages can wait in memory.
   */
  private volatile @Nullable SoftReference<JsonNode> tree;

  /** Kept, because computing it takes several times the memory of the body. */
  private volatile @Nullable String jsonFingerprint;

  public MessageBody(byte[] bytes) {
    this.bytes = bytes;
  }

  /** Serializes a JSON tree as a body, and caches the tree so that it need not be parsed again. */
  static MessageBody of(JsonNode value) {
    MessageBody body = new MessageBody(JsonTrees.STANDARD.bytes(value));
    body.tree = new SoftReference<>(value);
    return body;
  }

  byte[] bytes() {
    return bytes;
  }

  /** Returns the JSON tree, or a missing node if the body is not valid JSON. */
  JsonNode json() {
    SoftReference<JsonNode> cached = tree;
    JsonNode json = cached == null ? null : cached.get();
    if (json == null) {
      json = parse();
      tree = new SoftReference<>(json);
    }
    return json;
  }

  private JsonNode parse() {
    try {
      return CanonicalJson.read(bytes);
    } catch (JacksonException | NumberFormatException invalid) {
      return JsonNodeFactory.instance.missingNode();
    }
  }

  /** Returns the same value as {@link Fingerprint#of}, without parsing the body again. */
  String fingerprint(@Nullable String contentType) {
    Optional<String> json =
        CanonicalJson.isJsonType(contentType) ? jsonFingerprint() : Optional.empty();
    return json.orElseGet(this::bytesFingerprint);
  }

  /** Returns the fingerprint that the body has without a JSON content type. */
  public String bytesFingerprint() {
    return Fingerprint.of(null, bytes).hex();
  }

  /** Returns the fingerprint of the canonical JSON form, or empty if the body has no such form. */
  public Optional<String> jsonFingerprint() {
    if (jsonFingerprint == null) {
      jsonFingerprint = computeJsonFingerprint().orElse(null);
    }
    return Optional.ofNullable(jsonFingerprint);
  }

  private Optional<String> computeJsonFingerprint() {
    JsonNode json = json();
    if (json.isMissingNode()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          Fingerprint.of(null, CanonicalJson.fingerprintForm(json).getBytes(UTF_8)).hex());
    } catch (JacksonException | ArithmeticException | NumberFormatException numberOutOfRange) {
      return Optional.empty();
    }
  }

  /**
   * Lists the JSON Pointers at which two bodies differ, without their values. Returns empty unless
   * both are JSON objects that differ.
   */
  public Optional<String> differingFields(MessageBody other) {
    List<String> fields =
        differences(JsonPointer.empty(), json(), other.json())
            .filter(pointer -> !pointer.isEmpty())
            .limit(MAX_DIFFERENCES)
            .map(ErrorText::quoted)
            .toList();
    return fields.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", fields));
  }

  private static Stream<String> differences(JsonPointer at, JsonNode one, JsonNode other) {
    if (!one.isObject() || !other.isObject() || at.length() > MAX_POINTER_LENGTH) {
      return one.equals(other) ? Stream.empty() : Stream.of(at.toString());
    }
    return Stream.concat(one.propertyNames().stream(), other.propertyNames().stream())
        .distinct()
        .flatMap(name -> differences(at.appendProperty(name), one.path(name), other.path(name)));
  }
}
