package dev.lanekeeper.api;

import dev.lanekeeper.api.internal.SettingLookup;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * The named values that configure a handler. Thread-safe.
 *
 * <pre>{@code
 * public Wallet(HandlerSettings settings) {
 *   fee = settings.decimal("payment-fee");
 * }
 * }</pre>
 *
 * <p>This reads the variable {@code LANEKEEPER_APP_PAYMENT_FEE}, or else {@code app.payment-fee} in
 * the settings file. An empty value counts as not set.
 *
 * <p>A missing or malformed value causes an {@link IllegalArgumentException} that names the
 * setting. Read all values in the constructor, so that this stops the start.
 */
public interface HandlerSettings {
  /** Returns fixed settings and secrets, as for a test. The names have no prefix. */
  static HandlerSettings of(Map<String, String> values) {
    return SettingLookup.of(values);
  }

  /**
   * Returns the settings that {@code worker.jar} would read, for an application that creates its
   * handler itself.
   *
   * @param file the content of a settings file; only keys that start with {@code app.} are used
   * @param environment the variables, such as {@link System#getenv()}
   */
  static HandlerSettings from(Properties file, Map<String, String> environment) {
    return new SettingLookup(
        file.stringPropertyNames().stream()
            .collect(Collectors.toMap(key -> key, file::getProperty)),
        environment);
  }

  /** Returns whether a value or a secret is set. */
  boolean has(String name);

  /** Returns a value without the white space around it. */
  String text(String name);

  /** Returns a number such as {@code 0.25}, with all its digits. */
  BigDecimal decimal(String name);

  /** Returns a whole number. */
  long integer(String name);

  /** Returns a value that is {@code true} or {@code false}. */
  boolean bool(String name);

  /**
   * Returns a secret from its variable, or from the file that the setting {@code NAME-file} names.
   * The settings file must not contain the secret itself. Workers record a digest of all other
   * values, but nothing of a secret.
   */
  String secret(String name);
}
