package dev.lanekeeper.e2e.spring;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * The jars of a Spring Boot service on a plain class path, as Spring recommends for production.
 * Unlike nested jars, they load quickly. Immutable.
 */
record UnpackedService(String classPath, String mainClass) {
  private static final String LIBRARIES = "BOOT-INF/lib/";

  /** Unpacks the libraries beside the service's jar, and keeps their order. */
  static UnpackedService of(Path jar) {
    try (JarFile content = new JarFile(jar.toFile())) {
      Path folder = Files.createDirectories(jar.resolveSibling("unpacked"));
      List<String> jars = new ArrayList<>();
      jars.add(
          Files.copy(
                  Path.of(jar + ".original"),
                  folder.resolve(jar.getFileName()),
                  StandardCopyOption.REPLACE_EXISTING)
              .toString());
      for (JarEntry entry : Collections.list(content.entries())) {
        if (entry.getName().startsWith(LIBRARIES) && !entry.isDirectory()) {
          Path library = folder.resolve(entry.getName().substring(LIBRARIES.length()));
          Files.copy(content.getInputStream(entry), library, StandardCopyOption.REPLACE_EXISTING);
          jars.add(library.toString());
        }
      }
      return new UnpackedService(
          String.join(File.pathSeparator, jars),
          content.getManifest().getMainAttributes().getValue("Start-Class"));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Returns the arguments of {@code java}. */
  List<String> launcher() {
    return List.of("-cp", classPath, mainClass);
  }

  /** Returns the arguments of {@code java}, with the jars of a folder before the service's own. */
  List<String> launcherWith(Path libraries) {
    return List.of("-cp", libraries + "/*" + File.pathSeparator + classPath, mainClass);
  }
}
