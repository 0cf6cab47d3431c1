package dev.lanekeeper.testing;

import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * Loads a worker from {@code worker.jar} with its own log and static state, as in a process of its
 * own. Libraries without such state are shared with the tests. Loading and compiling the classes is
 * most of a start, so the next worker reuses the loader. Thread-safe.
 */
final class WorkerClassLoader extends URLClassLoader {
  private static final List<String> OWN_PACKAGES =
      List.of(
          "dev.lanekeeper.",
          "org.slf4j.",
          "ch.qos.logback.",
          "org.h2.",
          "com.zaxxer.",
          "com.alibaba.fastjson", // It binds generated code to the loader of its first caller.
          "org.apache.rocketmq.");
  private static final String CLIENT_LIBRARIES = "org.apache.rocketmq.shaded.";
  private static final Deque<WorkerClassLoader> UNUSED = new ConcurrentLinkedDeque<>();

  static {
    registerAsParallelCapable();
  }

  private WorkerClassLoader() {
    super(
        new URL[] {url(Jars.worker()), url(Jars.testClasses())},
        WorkerClassLoader.class.getClassLoader());
  }

  /** Returns a loader in which no worker runs. */
  static WorkerClassLoader acquire() {
    return Objects.requireNonNullElseGet(UNUSED.poll(), WorkerClassLoader::new);
  }

  void release() {
    UNUSED.push(this);
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (name.startsWith(CLIENT_LIBRARIES) || OWN_PACKAGES.stream().noneMatch(name::startsWith)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }

  private static URL url(Path path) {
    try {
      return path.toUri().toURL();
    } catch (MalformedURLException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
