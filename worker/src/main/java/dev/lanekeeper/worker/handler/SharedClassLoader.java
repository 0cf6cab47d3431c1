package dev.lanekeeper.worker.handler;

import java.util.List;

/**
 * The parent class loader of a handler's jars. Exposes only the JDK, the API, Jdbi and SLF4J, so
 * that a handler can use its own versions of all other libraries. Thread-safe.
 */
final class SharedClassLoader extends ClassLoader {
  private static final List<String> PREFIXES =
      List.of("dev.lanekeeper.api.", "org.jdbi.v3.", "org.slf4j.");

  /** The API's internal package is hidden, because it depends on Jackson, which is not shared. */
  private static final String NOT_SHARED = "dev.lanekeeper.api.internal.";

  static {
    registerAsParallelCapable();
  }

  private final ClassLoader worker;

  SharedClassLoader(ClassLoader worker) {
    super("shared", getPlatformClassLoader());
    this.worker = worker;
  }

  /** Loads a shared class. Called only for classes that the JDK does not provide. */
  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    if (!isShared(name)) {
      throw new ClassNotFoundException(name);
    }
    return worker.loadClass(name);
  }

  static boolean isShared(String name) {
    return !name.startsWith(NOT_SHARED) && PREFIXES.stream().anyMatch(name::startsWith);
  }
}
