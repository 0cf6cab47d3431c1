package dev.lanekeeper.testing;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The project's own files. */
public final class Checkout {
  public static final Path ROOT = root(Path.of("").toAbsolutePath());

  /** Folders with the output of builds and runs, or with the files of earlier versions. */
  private static final Set<String> SKIPPED =
      Set.of(".git", "target", "node_modules", "data", "released");

  private Checkout() {}

  private static Path root(Path folder) {
    return Files.isDirectory(folder.resolve(".mvn"))
        ? folder
        : root(requireNonNull(folder.getParent(), "the tests run outside the project"));
  }

  /** Returns the source files whose names have the given ending. */
  public static List<Path> files(String ending) throws IOException {
    List<Path> files = new ArrayList<>();
    Files.walkFileTree(
        ROOT,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return !folder.equals(ROOT) && SKIPPED.contains(folder.getFileName().toString())
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (file.toString().endsWith(ending)) {
              files.add(file);
            }
            return FileVisitResult.CONTINUE;
          }
        });
    return files;
  }

  /** Returns the version in the parent pom. */
  public static String version() throws IOException {
    return Pattern.compile("<version>(.+?)<")
        .matcher(Files.readString(ROOT.resolve("pom.xml")))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }
}
