package dev.lanekeeper.worker.handler;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.HandlerContext;
import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.HandlerSettings;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.BoundedClose;
import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.engine.MessageInterceptor;
import dev.lanekeeper.engine.internal.runtime.ApplicationHandler;
import dev.lanekeeper.engine.internal.runtime.HandlerScope;
import dev.lanekeeper.worker.handler.http.HttpProvider;
import dev.lanekeeper.worker.monitor.MessageLogContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.postgresql.Driver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A discovered handler that can be selected by name. Immutable.
 *
 * @param types the message types that the handler declares
 * @param code where the handler was found; empty for a built-in handler
 */
record HandlerCandidate(
    String name, Set<String> types, HandlerProvider provider, Optional<LoadedCode> code) {
  private static final Logger log = LoggerFactory.getLogger(Handlers.class);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  /** The oldest version of the handler API that handlers may have been compiled against. */
  static final int MIN_API_VERSION = 1;

  private static final String NAME_PATTERN = "[a-z0-9][a-z0-9-]{0,63}";

  private static final String MAKE_SECRET =
      "echo \"whsec_$(head -c 32 /dev/urandom | base64)\" > FILE";

  private static final HandlerWarning PLAIN_SECRET_WARNING =
      new HandlerWarning(
          "the secret in --http-secret-file does not start with whsec_, so it is used as text."
              + " The libraries of Standard Webhooks decode it as base64, and refuse the signature."
              + " Make a secret for both sides with: "
              + MAKE_SECRET,
          "an endpoint with such a library answers 401, which parks every group",
          MAKE_SECRET);

  /**
   * Creates a candidate with the name and message types that a {@link HandlerProvider} declares.
   *
   * @throws IllegalStateException if the name is invalid
   */
  static HandlerCandidate of(HandlerProvider provider, Optional<LoadedCode> code) {
    String name = requireNonNull(provider.name(), "its name is null");
    if (!name.matches(NAME_PATTERN)) {
      throw new IllegalStateException(
          "its name is \"" + name + "\": lower-case letters, digits and dashes are expected");
    }
    Set<String> types = Set.copyOf(requireNonNull(provider.types(), "its types are null"));
    return new HandlerCandidate(name, types, provider, code);
  }

  /**
   * Returns whether the handler's constructor or provider asks for any of the {@link
   * HandlerResources}.
   */
  boolean takesResources() {
    try {
      return provider instanceof HandlerClass type
          ? type.takesResources()
          : overrides("configure", HandlerSettings.class)
              || overrides("initialize", HandlerContext.class);
    } catch (LinkageError failure) {
      throw cannotBeCreated(failure);
    }
  }

  private boolean overrides(String method, Class<?> parameter) {
    try {
      return provider.getClass().getMethod(method, parameter).getDeclaringClass()
          != HandlerProvider.class;
    } catch (NoSuchMethodException impossible) {
      throw new IllegalStateException("every provider inherits this method", impossible);
    }
  }

  Stream<HandlerWarning> warnings() {
    return Stream.concat(duplicateWarning().stream(), providerWarnings(provider));
  }

  /** Returns the warnings that do not depend on where a provider was found. */
  static Stream<HandlerWarning> providerWarnings(HandlerProvider provider) {
    if (provider instanceof HttpProvider http) {
      return http.hasPlainSecret() ? Stream.of(PLAIN_SECRET_WARNING) : Stream.empty();
    }
    return provider instanceof HandlerClass type ? type.constructorWarnings() : Stream.empty();
  }

  /** Returns a warning if several jars contain the handler, as those of two releases do. */
  private Optional<HandlerWarning> duplicateWarning() {
    String className = provider instanceof HandlerClass ? name : provider.getClass().getName();
    return code.flatMap(LoadedCode::jars)
        .map(jars -> jars.containing(className))
        .filter(jars -> jars.size() > 1)
        .map(jars ->
            String.format(
                Locale.ROOT,
                "handler '%s' is in several jars: %s. %s is in use; leave only one release in the folder",
                name,
                jars.stream().map(Path::toString).collect(Collectors.joining(", ")),
                jars.getFirst()))
        .map(text ->
            new HandlerWarning(
                text,
                "the first jar by name runs, which is often the older release",
                "remove the jars of other releases"));
  }

  /**
   * Creates the handler.
   *
   * @throws ProgramException if its API version is unsupported, or its provider fails
   */
  MessageHandler create(HandlerContext context) {
    try {
      int version = provider.apiVersion();
      if (version < MIN_API_VERSION || version > HandlerProvider.API_VERSION) {
        throw new ProgramException(ErrorCategory.CONFIGURATION, versionMismatchMessage(version));
      }
      if (code.isEmpty()) {
        return callProvider(context);
      }
      HandlerScope scope = new HandlerScope(code.get().classLoader(), SharedClassLoader::explain);
      return ApplicationHandler.of(
          scope.call(() -> callProvider(context)), scope, interceptors(code.get()));
    } catch (ProgramException expected) {
      throw expected;
    } catch (Exception | LinkageError failure) {
      throw cannotBeCreated(failure);
    }
  }

  private static List<MessageInterceptor> interceptors(LoadedCode code) {
    return SharedClassLoader.contains(code.classLoader(), Driver.class)
        ? List.of(new MessageLogContext(), new OwnDriverAdvice())
        : List.of(new MessageLogContext());
  }

  private MessageHandler callProvider(HandlerContext context) throws Exception {
    provider.configure(context.get(HandlerSettings.class));
    provider.initialize(context);
    return requireNonNull(provider.create(), "create() returned null");
  }

  private ProgramException cannotBeCreated(Throwable failure) {
    return new ProgramException(
        ErrorCategory.CONFIGURATION, this + " cannot be created: " + reason(failure), failure);
  }

  /** Closes a handler that {@link #create} has returned. A failure is only logged. */
  void close(MessageHandler handler) {
    if (handler instanceof AutoCloseable closeable
        && !BoundedClose.close(() -> closeAndLog(closeable), CLOSE_TIMEOUT)) {
      log.warn(
          "{} did not close within {}; the worker does not wait for it",
          this,
          DurationText.of(CLOSE_TIMEOUT));
    }
  }

  private void closeAndLog(AutoCloseable handler) {
    try {
      handler.close();
      log.info("{} is closed", this);
    } catch (Exception | LinkageError failure) {
      log.warn("{} failed to close: {}", this, String.valueOf(failure));
    }
  }

  private String origin() {
    return code.map(loaded -> loaded.origin().toString()).orElse("built in");
  }

  private String versionMismatchMessage(int version) {
    String advice =
        version > HandlerProvider.API_VERSION
            ? "use the worker that it was built for, or build it with this worker's"
                + " lanekeeper-api"
            : "build it again with this worker's lanekeeper-api";
    return String.format(
        Locale.ROOT,
        "%s was built against version %d of the api, and this worker takes %d to %d: %s",
        this,
        version,
        MIN_API_VERSION,
        HandlerProvider.API_VERSION,
        advice);
  }

  /** Returns the handler's name and origin, such as {@code ledger (built in)}. */
  String label() {
    return name + " (" + origin() + ")";
  }

  /** Describes a failure in one line. */
  static String reason(Throwable failure) {
    if (failure instanceof NoClassDefFoundError missing) {
      return String.valueOf(SharedClassLoader.explain(missing));
    }
    String text = failure.getMessage();
    String description =
        text == null || failure instanceof LinkageError ? failure.toString() : text;
    return description.lines().findFirst().orElse("")
        + (failure instanceof UnsupportedClassVersionError
            ? "; build it again with " + HandlerSource.JAVAC
            : "");
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "handler '%s' (%s)", name, origin());
  }
}
