package dev.lanekeeper.api;

import java.util.Set;

/**
 * Tells the worker about a handler. The worker finds providers with {@link
 * java.util.ServiceLoader}.
 *
 * <p>Name your implementation in {@code META-INF/services/dev.lanekeeper.api.HandlerProvider} of
 * your jar. The class must be public, with a public constructor without parameters.
 *
 * <p>The provider can load classes from the JDK, its own jar (or all jars of its folder), this API,
 * Jdbi's core, SLF4J and Micrometer's core. Pack all other libraries into your jar, in any version.
 */
public interface HandlerProvider {

  /**
   * The version of this API. The compiler copies it into your class. {@link #apiVersion} therefore
   * returns the version that you compiled against.
   */
  int API_VERSION = 1;

  /** Returns the name for the option {@code --handler}: lower-case letters, digits and dashes. */
  String name();

  /**
   * Returns the event types that this handler processes, exactly as they are sent. For messages
   * that are not CloudEvents, the type is the RocketMQ tag.
   *
   * <p>The types matter only if the worker runs several handlers. A single handler gets every
   * message. If the set is empty, the handler can only run alone.
   */
  Set<String> types();

  /**
   * Returns the API version that the provider was compiled against. Implement this method as {@code
   * return API_VERSION;}.
   */
  int apiVersion();

  /**
   * Reads the handler's settings. Called once before {@link #create}. If you throw an exception,
   * the worker does not start.
   */
  default void configure(HandlerSettings settings) {}

  /**
   * Takes what the handler needs from the worker, such as the outbox. Called once between {@link
   * #configure} and {@link #create}.
   */
  default void initialize(HandlerContext context) {}

  /**
   * Creates the handler, once for each process, before any message is received. Open clients here.
   * If you throw an exception, the worker does not start.
   *
   * @throws Exception if the handler cannot work, such as when a setting is missing
   */
  MessageHandler create() throws Exception;
}
