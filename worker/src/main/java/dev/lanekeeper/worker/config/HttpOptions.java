package dev.lanekeeper.worker.config;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.HostNames;
import dev.lanekeeper.common.settings.Section;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.settings.SecretFile;
import dev.lanekeeper.worker.handler.http.ContentTypes;
import dev.lanekeeper.worker.handler.http.HeadersFile;
import dev.lanekeeper.worker.handler.http.HttpProvider;
import dev.lanekeeper.worker.handler.http.HttpSettings;
import dev.lanekeeper.worker.handler.http.Signature;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of the HTTP handler; a picocli mixin. */
@InSection(Section.HTTP_HANDLER)
public final class HttpOptions {
  private static final int MAX_RESULT_LIMIT = 1_000_000;

  @Option(
      names = "--http-url",
      paramLabel = "URL",
      description = "The URL to which the handler 'http' posts each message.")
  private @Nullable String url;

  @Option(
      names = "--http-types",
      paramLabel = "TYPE",
      split = ",",
      description =
          "The CloudEvents types for the handler 'http' when you use several handlers. If it is the only handler, it gets every message.")
  private List<String> types = new ArrayList<>();

  @Option(
      names = "--http-content-type",
      paramLabel = "TYPE",
      description =
          "The Content-Type for messages that declare none, such as application/json. Without this option, they are posted as application/octet-stream.")
  private @Nullable String contentType;

  @Option(
      names = "--http-headers-file",
      paramLabel = "FILE",
      description =
          "A file with further headers for each request, in lines such as 'Authorization: Bearer TOKEN'. The values are secrets. A changed file applies to the next request.")
  private @Nullable Path headersFile;

  @Option(
      names = "--http-response-timeout",
      paramLabel = "DURATION",
      defaultValue = "30s",
      description =
          "How long to wait for a response, and then for its body. After a worker has crashed during a call, the next call waits for twice this time plus 5s. Default: ${DEFAULT-VALUE}.")
  private Duration responseTimeout = Duration.ofSeconds(30);

  @Option(
      names = "--http-retry-statuses",
      paramLabel = "STATUS",
      split = ",",
      description =
          "Further HTTP statuses that fail an attempt instead of rejecting the message, such as 401,404 behind a gateway. The message is then retried, and --redrive-after includes it. 408, 409, 425, 429 and 5xx are always retried.")
  private List<Integer> retryStatuses = new ArrayList<>();

  @Option(
      names = "--http-secret-file",
      paramLabel = "FILE",
      description =
          "The file with the secret that signs the requests (Standard Webhooks). It contains whsec_ and base64. Any other text of at least 24 bytes is used as it is, which the libraries of that standard do not expect. Without this option, requests are not signed.")
  private @Nullable Path secretFile;

  @Option(
      names = "--http-allow-private",
      fallbackValue = "true",
      description =
          "Allow calls to loopback, private and other addresses that are not public. Use this for an endpoint on this machine or in your own network. Default: off.")
  private boolean allowPrivate;

  @Option(
      names = "--http-connect-timeout",
      paramLabel = "DURATION",
      defaultValue = "5s",
      description = "How long to wait for a connection to the endpoint. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private Duration connectTimeout = Duration.ofSeconds(5);

  @Option(
      names = "--http-result-limit",
      paramLabel = "BYTES",
      defaultValue = "65536",
      description =
          "How many bytes of a response body to store as the result, from 0 to 1000000. It is kept in inbox.result, and the endpoint never gets it back. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private int resultLimit = 65_536;

  /**
   * Returns the provider of the HTTP handler. It reads the settings only if the handler is
   * selected.
   */
  HttpProvider provider() {
    return new HttpProvider(Set.copyOf(types), this::settings);
  }

  /**
   * Returns the validated settings.
   *
   * @throws ProgramException if an option is missing or invalid
   */
  HttpSettings settings() {
    require(
        connectTimeout.compareTo(Duration.ZERO) > 0 && responseTimeout.compareTo(Duration.ZERO) > 0,
        "--http-connect-timeout and --http-response-timeout have to be above 0");
    require(
        resultLimit >= 0 && resultLimit <= MAX_RESULT_LIMIT,
        "--http-result-limit has to be 0 to " + MAX_RESULT_LIMIT);
    require(
        retryStatuses.stream().allMatch(status -> status >= 400 && status <= 599),
        "--http-retry-statuses takes statuses from 400 to 599, such as 401,404");
    require(
        contentType == null || ContentTypes.isValid(contentType),
        "--http-content-type has to be a media type such as application/json");
    return new HttpSettings(
        target(),
        connectTimeout,
        responseTimeout,
        resultLimit,
        Set.copyOf(retryStatuses),
        Optional.ofNullable(contentType),
        Optional.ofNullable(headersFile)
            .map(path -> HeadersFile.of(new SecretFile("--http-headers-file", path))),
        Optional.ofNullable(secretFile).map(HttpOptions::signature),
        allowPrivate);
  }

  private URI target() {
    if (url == null) {
      throw configurationError("--handler http needs --http-url URL", null);
    }
    try {
      URI target = new URI(url);
      String scheme = String.valueOf(target.getScheme()).toLowerCase(Locale.ROOT);
      Optional<String> underscore = HostNames.explain(target);
      if (underscore.isPresent()) {
        throw configurationError("--http-url: " + underscore.get(), null);
      }
      require(
          Set.of("http", "https").contains(scheme) && target.getHost() != null,
          "--http-url has to be http://HOST... or https://HOST...");
      require(
          target.getRawUserInfo() == null,
          "--http-url must not contain a user or password: every user of the machine sees it");
      return target;
    } catch (URISyntaxException malformed) {
      throw configurationError("--http-url is malformed: " + malformed.getReason(), malformed);
    }
  }

  private static Signature signature(Path path) {
    SecretFile file = new SecretFile("--http-secret-file", path);
    try {
      return Signature.of(file.read());
    } catch (IllegalArgumentException invalid) {
      throw file.unusable(String.valueOf(invalid.getMessage()));
    }
  }

  private static void require(boolean condition, String explanation) {
    if (!condition) {
      throw configurationError(explanation, null);
    }
  }

  private static ProgramException configurationError(
      String explanation, @Nullable Throwable cause) {
    return new ProgramException(ErrorCategory.CONFIGURATION, explanation, cause);
  }
}
