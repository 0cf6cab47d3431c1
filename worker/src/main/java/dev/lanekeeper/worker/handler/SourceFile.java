package dev.lanekeeper.worker.handler;

import dev.lanekeeper.api.internal.TextFiles;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import javax.tools.JavaFileObject.Kind;
import javax.tools.SimpleJavaFileObject;
import org.jspecify.annotations.Nullable;

/** A source file in UTF-8, which is read when the compiler first needs it. Not thread-safe. */
final class SourceFile extends SimpleJavaFileObject {
  private final Path path;
  private final String packageName;
  private @Nullable String text;

  SourceFile(Path path, String packageName) {
    super(path.toUri(), Kind.SOURCE);
    this.path = path;
    this.packageName = packageName;
  }

  /**
   * Returns the other source files of a package. Those of this file's package are beside it. Other
   * packages are found if the folders are named after them, as in JEP 458.
   */
  List<SourceFile> neighbours(String wanted) throws IOException {
    Optional<Path> folder = folderOf(wanted).filter(Files::isDirectory).filter(Files::isReadable);
    if (folder.isEmpty()) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder.get())) {
      return files
          .filter(file -> file.toString().endsWith(Kind.SOURCE.extension) && !file.equals(path))
          .map(file -> new SourceFile(file, wanted))
          .filter(file -> SourceVersion.isIdentifier(file.simpleName()))
          .toList();
    }
  }

  private Optional<Path> folderOf(String wanted) {
    Path folder = path.resolveSibling("");
    if (wanted.equals(packageName)) {
      return Optional.of(folder);
    }
    Path own = Path.of(packageName.replace('.', '/'));
    return packageName.isEmpty() || folder.toAbsolutePath().normalize().endsWith(own)
        ? Optional.of(folder.resolve(own.relativize(Path.of(wanted.replace('.', '/')))).normalize())
        : Optional.empty();
  }

  String className() {
    return packageName.isEmpty() ? simpleName() : packageName + "." + simpleName();
  }

  private String simpleName() {
    return String.valueOf(path.getFileName()).replaceFirst("\\.java$", "");
  }

  /** Returns the text with Unix line ends, so that its digest is the same on each platform. */
  @Override
  public String getCharContent(boolean ignoreEncodingErrors) throws IOException {
    if (text == null) {
      try {
        text = TextFiles.read(path).replace("\r\n", "\n");
      } catch (CharacterCodingException otherEncoding) {
        throw new IOException("save the file as UTF-8", otherEncoding);
      }
    }
    return text;
  }

  @Override
  public String getName() {
    return path.toString();
  }

  /** As with {@code java FILE}, a public class need not be named after its file. */
  @Override
  public boolean isNameCompatible(String simpleName, Kind kind) {
    return !simpleName.endsWith("-info");
  }
}
