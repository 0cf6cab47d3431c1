package dev.lanekeeper.program.broker;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.program.settings.Secret;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.apache.rocketmq.client.apis.SessionCredentials;
import org.apache.rocketmq.client.apis.SessionCredentialsProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the credentials for each request, and rereads their files so that a rotated secret needs
 * no restart. Thread-safe.
 */
final class CurrentCredentials implements SessionCredentialsProvider {
  /** How long credentials are cached. */
  static final Duration REFRESH_INTERVAL = Duration.ofSeconds(5);

  private static final Logger log = LoggerFactory.getLogger(CurrentCredentials.class);

  private final Map<String, String> environment;
  private final LongSupplier nanoTime;
  private SessionCredentials current;
  private long readAt;

  private CurrentCredentials(
      SessionCredentials current, Map<String, String> environment, LongSupplier nanoTime) {
    this.current = current;
    this.environment = environment;
    this.nanoTime = nanoTime;
    this.readAt = nanoTime.getAsLong();
  }

  /**
   * Returns the credentials that the environment defines, directly or as files; empty if there are
   * none.
   *
   * @param nanoTime a monotonic clock
   * @throws ProgramException if the credentials are incomplete or unreadable
   */
  static Optional<CurrentCredentials> of(Map<String, String> environment, LongSupplier nanoTime) {
    return read(environment).map(now -> new CurrentCredentials(now, environment, nanoTime));
  }

  private static Optional<SessionCredentials> read(Map<String, String> environment) {
    Optional<String> accessKey = Secret.ACCESS_KEY.read(environment);
    Optional<String> secretKey = Secret.SECRET_KEY.read(environment);
    if (accessKey.isPresent() != secretKey.isPresent()) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          "only one of LANEKEEPER_ACCESS_KEY and LANEKEEPER_SECRET_KEY is set; set both or"
              + " neither");
    }
    return accessKey.map(access -> new SessionCredentials(access, secretKey.orElseThrow()));
  }

  @Override
  public synchronized SessionCredentials getSessionCredentials() {
    long now = nanoTime.getAsLong();
    if (now - readAt >= REFRESH_INTERVAL.toNanos()) {
      readAt = now;
      try {
        current = read(environment).orElse(current);
      } catch (ProgramException incomplete) {
        log.warn(
            "the credentials cannot be read, so the previous ones are still used: {}",
            incomplete.getMessage());
      }
    }
    return current;
  }
}
