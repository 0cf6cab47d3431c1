package dev.lanekeeper.worker.cli;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Optional;

/**
 * Detects that the running jar was overwritten, after which the JVM cannot load further classes. A
 * jar that is replaced by renaming or deleting it stays readable. Thread-safe.
 */
final class OwnJar {
  private final Path path =
      Path.of(System.getProperty("java.class.path").split(File.pathSeparator, 2)[0]);
  private final Optional<BasicFileAttributes> original = attributes();

  Path path() {
    return path;
  }

  /** Compares the size, because the time also changes if the content stays the same. */
  boolean isOverwritten() {
    return original
        .flatMap(before ->
            attributes()
                .filter(now ->
                    Objects.equals(now.fileKey(), before.fileKey()) && now.size() != before.size()))
        .isPresent();
  }

  private Optional<BasicFileAttributes> attributes() {
    try {
      return Optional.of(Files.readAttributes(path, BasicFileAttributes.class))
          .filter(BasicFileAttributes::isRegularFile);
    } catch (IOException removed) {
      return Optional.empty();
    }
  }
}
