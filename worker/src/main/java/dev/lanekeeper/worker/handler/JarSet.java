package dev.lanekeeper.worker.handler;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.engine.internal.runtime.setup.ShortDigest;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * Jars that share a class loader: one jar, or all jars of one folder. Immutable.
 *
 * @param origin the path of the jar or folder, as the user gave it
 * @param jars at least one, sorted by name
 */
record JarSet(Path origin, List<Path> jars) {

  /**
   * Lists and validates the jars at a path.
   *
   * @throws ProgramException when there is no such jar, or no jar in the folder
   */
  static JarSet of(Path origin) {
    if (!Files.exists(origin)) {
      throw invalidPath(origin, "there is no such file or folder");
    }
    try {
      List<Path> jars = Files.isDirectory(origin) ? jarsIn(origin) : List.of(origin);
      if (jars.isEmpty()) {
        throw invalidPath(origin, "no .jar file is in this folder");
      }
      for (Path jar : jars) {
        // Open each jar to validate it. A class loader would silently ignore a corrupt one.
        new JarFile(jar.toFile()).close();
      }
      return new JarSet(origin, jars);
    } catch (IOException unreadable) {
      throw invalidPath(origin, "it cannot be read as a jar: " + unreadable.getMessage());
    }
  }

  private static List<Path> jarsIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.toString().toLowerCase(Locale.ROOT).endsWith(".jar"))
          .filter(Files::isRegularFile)
          .sorted()
          .toList();
    }
  }

  /** Creates a class loader that sees only these jars and the shared classes. */
  LoadedCode load() {
    return new LoadedCode(
        origin,
        new URLClassLoader(
            "handlers in " + origin,
            urls().toArray(URL[]::new),
            new SharedClassLoader(List.of(this))),
        digest(),
        Optional.of(this));
  }

  Stream<URL> urls() {
    return jars.stream().map(JarSet::url);
  }

  /**
   * Returns a digest of the classes and resources, without the files in which tools describe the
   * build.
   */
  String digest() {
    return ShortDigest.of(
        entries()
            .filter(entry ->
                !entry.isDirectory()
                    && !entry.getName().equals(JarFile.MANIFEST_NAME)
                    && !entry.getName().startsWith("META-INF/maven/"))
            .map(entry -> entry.getName() + " " + entry.getCrc())
            .sorted()
            .toList());
  }

  /** Returns the names of the top-level classes in these jars. */
  List<String> classNames() {
    return entries()
        .map(JarEntry::getName)
        .filter(name -> name.endsWith(".class") && !name.contains("$"))
        .map(name -> name.substring(0, name.lastIndexOf('.')).replace('/', '.'))
        .toList();
  }

  /** Returns the jars that contain a class. The class loader uses the first. */
  List<Path> containing(String className) {
    String file = className.replace('.', '/') + ".class";
    return jars.stream()
        .filter(jar -> entries(jar).anyMatch(entry -> entry.getName().equals(file)))
        .toList();
  }

  private Stream<JarEntry> entries() {
    return jars.stream().flatMap(this::entries);
  }

  private Stream<JarEntry> entries(Path jar) {
    try (JarFile file = new JarFile(jar.toFile())) {
      return Collections.list(file.entries()).stream();
    } catch (IOException unreadable) {
      throw invalidPath(origin, "it cannot be read as a jar: " + unreadable.getMessage());
    }
  }

  private static URL url(Path jar) {
    try {
      return jar.toAbsolutePath().toUri().toURL();
    } catch (MalformedURLException impossible) {
      throw new IllegalStateException("a file has a URL", impossible);
    }
  }

  private static ProgramException invalidPath(Path origin, String reason) {
    return new ProgramException(
        ErrorCategory.CONFIGURATION, "--handlers-path " + origin + ": " + reason);
  }
}
