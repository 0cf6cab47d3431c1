package dev.lanekeeper.program.tracing;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.tracing.MessageSpans;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * Owns the OpenTelemetry SDK of a program. Tracing is off unless the standard environment variables
 * enable and configure it (https://opentelemetry.io/docs/languages/sdk-configuration/).
 * Thread-safe.
 */
public final class Tracing implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Tracing.class);

  private static final String EXPORTER = "OTEL_TRACES_EXPORTER";
  private static final String DISABLED = "OTEL_SDK_DISABLED";
  private static final String RESOURCE = "OTEL_RESOURCE_ATTRIBUTES";

  private static final Pattern VALUE = Pattern.compile("=.*", Pattern.DOTALL);

  private static final String PROPAGATORS = "otel.propagators";
  private static final Set<String> INCLUDED_PROPAGATORS = Set.of("tracecontext", "baggage", "none");

  /** The maximum number of characters in an attribute, such as an error message. */
  private static final String MAX_ATTRIBUTE_LENGTH = "4000";

  /** A strong reference, because the JDK discards unreferenced loggers with their configuration. */
  private static final java.util.logging.Logger SDK_LOG =
      java.util.logging.Logger.getLogger("io.opentelemetry");

  private final Optional<OpenTelemetrySdk> sdk;
  private final Duration flushTimeout;
  private final MessageSpans spans;

  private Tracing(Optional<OpenTelemetrySdk> sdk, Duration flushTimeout) {
    this.sdk = sdk;
    this.flushTimeout = flushTimeout;
    this.spans = sdk.map(MessageSpans::of).orElse(MessageSpans.OFF);
  }

  /**
   * Starts tracing if the environment enables it.
   *
   * @param service the default service name
   * @param flushTimeout how long closing waits for the remaining spans to be exported
   * @throws ProgramException if the variables are inconsistent or request an unsupported feature
   */
  public static Tracing open(
      String service, Duration flushTimeout, Map<String, String> environment) {
    if (!isEnabled(environment)) {
      return new Tracing(Optional.empty(), flushTimeout);
    }
    redirectSdkLogToSlf4j();
    try {
      OpenTelemetrySdk sdk =
          AutoConfiguredOpenTelemetrySdk.builder()
              .addPropertiesSupplier(() -> properties(service, environment))
              .addPropertiesCustomizer(Tracing::overrides)
              .disableShutdownHook()
              .build()
              .getOpenTelemetrySdk();
      log.info("tracing is on, because OTEL_ variables are set");
      return new Tracing(Optional.of(sdk), flushTimeout);
    } catch (ConfigurationException wrong) {
      // Do not pass on the exception's cause, and mask any configured value that its message
      // quotes. Both may contain the API key of the OpenTelemetry collector.
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          "tracing: "
              + VALUE.matcher(String.valueOf(wrong.getMessage())).replaceAll("=***")
              + "; set the OTEL_ variables to the exporter otlp and the protocol http/protobuf,"
              + " or unset them");
    }
  }

  /**
   * Returns the properties that apply regardless of the environment. Metrics go to Prometheus, logs
   * go to standard error, and messages always carry the W3C trace context.
   */
  private static Map<String, String> overrides(ConfigProperties config) {
    List<String> missing =
        config.getList(PROPAGATORS).stream()
            .filter(name -> !INCLUDED_PROPAGATORS.contains(name))
            .toList();
    if (!missing.isEmpty()) {
      log.warn(
          "ignoring {} in OTEL_PROPAGATORS; messages carry their trace only in traceparent",
          String.join(", ", missing));
    }
    return Map.of(
        "otel.metrics.exporter", "none", "otel.logs.exporter", "none", PROPAGATORS, "tracecontext");
  }

  private static void redirectSdkLogToSlf4j() {
    if (SDK_LOG.getUseParentHandlers()) {
      SDK_LOG.setUseParentHandlers(false);
      SDK_LOG.addHandler(new SLF4JBridgeHandler());
    }
  }

  /** Returns whether the variables name an exporter or endpoint, and do not disable tracing. */
  static boolean isEnabled(Map<String, String> environment) {
    String exporter = environment.getOrDefault(EXPORTER, "").strip();
    if ("true".equalsIgnoreCase(environment.getOrDefault(DISABLED, "").strip())
        || "none".equals(exporter)) {
      return false;
    }
    return !exporter.isEmpty()
        || Stream.of("OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT")
            .anyMatch(name -> !environment.getOrDefault(name, "").isBlank());
  }

  /** Returns the SDK's properties: Lanekeeper's defaults, overridden by the environment. */
  static Map<String, String> properties(String service, Map<String, String> environment) {
    Map<String, String> properties = new HashMap<>();
    properties.put("otel.attribute.value.length.limit", MAX_ATTRIBUTE_LENGTH);
    properties.put("otel.exporter.otlp.protocol", "http/protobuf");
    if (!environment.getOrDefault(RESOURCE, "").contains("service.name=")) {
      properties.put("otel.service.name", service);
    }
    environment.forEach((name, value) -> {
      if (name.startsWith("OTEL_") && !value.isBlank()) {
        properties.put(name.toLowerCase(Locale.ROOT).replace('_', '.'), value);
      }
    });
    return properties;
  }

  public MessageSpans spans() {
    return spans;
  }

  /** Exports the remaining spans, waiting at most for the flush timeout. */
  @Override
  public void close() {
    sdk.ifPresent(open -> open.shutdown().join(flushTimeout.toMillis(), TimeUnit.MILLISECONDS));
  }
}
