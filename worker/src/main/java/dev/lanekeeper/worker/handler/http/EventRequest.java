package dev.lanekeeper.worker.handler.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.common.tracing.TraceContext;
import io.opentelemetry.context.Context;
import java.net.URI;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.Method;
import org.apache.hc.core5.http.message.BasicHttpRequest;

/**
 * Builds HTTP requests with the CloudEvents 1.0 HTTP binding in binary mode. The body is passed on
 * unchanged. Thread-safe.
 *
 * <p>Values from a message are percent-encoded (section 3.1.3.2 of the binding) or validated before
 * they enter a header, so a message cannot inject headers.
 */
final class EventRequest {
  private static final String PREFIX = "ce-";
  private static final String ATTRIBUTE = "[a-z0-9]{1,64}";

  /**
   * The CloudEvents attributes that are not copied from message properties: those that this class
   * sets itself, or that have no {@code ce-} header in the binding.
   */
  private static final Set<String> RESERVED_ATTRIBUTES =
      Set.of(
          "specversion",
          "id",
          "source",
          "type",
          "subject",
          "time",
          "contenttype",
          "datacontenttype",
          "data");

  private static final String TRACE_PARENT =
      "[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}(-[!-~]{1,200})?";
  private static final String TRACE_STATE = "[ -~]{1,512}";
  private static final String DEFAULT_TYPE = "dev.lanekeeper.message.v1";

  private final ContentTypes contentTypes;
  private final Optional<Signature> signature;
  private final Supplier<Instant> wallClock;

  EventRequest(
      ContentTypes contentTypes, Optional<Signature> signature, Supplier<Instant> wallClock) {
    this.contentTypes = contentTypes;
    this.signature = signature;
    this.wallClock = wallClock;
  }

  /** Returns the request line and headers. The caller sends the message's body. */
  HttpRequest of(URI target, Message message, IdempotencyKey key) {
    HttpRequest request = new BasicHttpRequest(Method.POST, target);
    request.addHeader("Content-Type", contentTypes.of(message));
    request.addHeader("User-Agent", "lanekeeper");
    request.addHeader("Idempotency-Key", key.quoted());
    attributes(message).forEach((name, value) -> request.addHeader(PREFIX + name, encoded(value)));
    trace(message).forEach(request::addHeader);
    signature.ifPresent(signer -> signer.sign(request, key, wallClock.get(), message.body()));
    return request;
  }

  /** Returns the trace headers of the current span, or else those of the message. */
  private static Map<String, String> trace(Message message) {
    Map<String, String> trace = new TreeMap<>(TraceContext.properties(Context.current()));
    trace.computeIfPresent("tracestate", (_, state) -> isValidTraceState(state) ? state : null);
    return trace.isEmpty() ? messageTraceHeaders(message) : trace;
  }

  private static boolean isValidTraceState(String traceState) {
    return traceState.matches(TRACE_STATE);
  }

  private static Map<String, String> messageTraceHeaders(Message message) {
    Map<String, String> headers = new TreeMap<>();
    message
        .traceParent()
        .filter(trace -> trace.matches(TRACE_PARENT))
        .ifPresent(trace -> {
          headers.put("traceparent", trace);
          message
              .property("tracestate")
              .filter(EventRequest::isValidTraceState)
              .ifPresent(state -> headers.put("tracestate", state));
        });
    return headers;
  }

  private static Map<String, String> attributes(Message message) {
    Map<String, String> attributes = new TreeMap<>();
    message
        .sequence()
        .ifPresent(sequence -> attributes.put(MessageAttributes.SEQUENCE, Long.toString(sequence)));
    if (message.properties().containsKey(MessageAttributes.SPEC_VERSION)) {
      attributes.putAll(extensionAttributes(message.properties()));
    }
    attributes.put("specversion", "1.0");
    attributes.put("id", message.dedupKey().id());
    attributes.put("source", message.dedupKey().source());
    attributes.put("type", message.type().isEmpty() ? DEFAULT_TYPE : message.type());
    attributes.put(MessageAttributes.PARTITION_KEY, message.messageGroup());
    message.subject().ifPresent(subject -> attributes.put("subject", subject));
    message
        .time()
        .ifPresent(
            time -> attributes.put("time", DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time)));
    return attributes;
  }

  /**
   * Returns the CloudEvents extension attributes among the message properties. A property with the
   * CloudEvents prefix overrides one of the same name without it.
   */
  private static Map<String, String> extensionAttributes(Map<String, String> properties) {
    Map<String, String> extensions = new TreeMap<>();
    properties.forEach((property, value) -> {
      boolean isPrefixed = property.startsWith(MessageAttributes.PREFIX);
      String name = isPrefixed ? property.substring(MessageAttributes.PREFIX.length()) : property;
      if (!name.matches(ATTRIBUTE) || RESERVED_ATTRIBUTES.contains(name) || value.isEmpty()) {
        return;
      }
      if (isPrefixed) {
        extensions.put(name, value);
      } else {
        extensions.putIfAbsent(name, value);
      }
    });
    return extensions;
  }

  private static String encoded(String value) {
    StringBuilder encoded = new StringBuilder();
    for (byte octet : value.getBytes(UTF_8)) {
      if (octet > ' ' && octet < 0x7f && octet != '"' && octet != '%') {
        encoded.append((char) octet);
      } else {
        encoded.append(String.format(Locale.ROOT, "%%%02X", octet & 0xff));
      }
    }
    return encoded.toString();
  }
}
