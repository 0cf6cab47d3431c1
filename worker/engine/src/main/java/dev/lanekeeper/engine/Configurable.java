package dev.lanekeeper.engine;

/**
 * The configuration that applies either to all consumers or to one.
 *
 * @param <B> the type of the builder
 */
public interface Configurable<B> {
  /**
   * Sets one of {@link Lanekeeper#settings}. {@link Lanekeeper.Builder#build} reports unknown names
   * and invalid values.
   *
   * @param name an option of {@code worker.jar run}, such as {@code max-attempts}. Case, hyphens
   *     and underscores are ignored
   * @param value text as on the command line, or a number, boolean, {@link java.time.Duration} or
   *     collection
   */
  B set(String name, Object value);

  /**
   * Sets a setting that comes from a file, a variable or an annotation.
   *
   * @param origin the name under which the user configured the setting, for error messages
   */
  B set(String name, Object value, String origin);

  /**
   * Adds an interceptor. The first one is the outermost, and those for all consumers come first.
   */
  B interceptor(MessageInterceptor interceptor);
}
