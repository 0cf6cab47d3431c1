package dev.lanekeeper.core.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** Reads the packaged migrations. Stateless. */
final class MigrationFiles {
  /**
   * The classpath folder of the migrations. It is inside Lanekeeper's package, because an
   * application may have a folder {@code sql} too.
   */
  private static final String ROOT = "/dev/lanekeeper/sql/";

  private MigrationFiles() {}

  /** Returns the migrations of a database, oldest first. */
  static List<Migration> read(DatabaseProduct product) {
    List<Migration> migrations = new ArrayList<>();
    try {
      for (String folder : folders(product)) {
        for (String file : list(resource(folder))) {
          try (InputStream content = resource(folder + file).openStream()) {
            migrations.add(Migration.of(file, new String(content.readAllBytes(), UTF_8)));
          }
        }
      }
    } catch (IOException | URISyntaxException unreadable) {
      throw new IllegalStateException("the packaged migrations cannot be read", unreadable);
    }
    migrations.sort(Comparator.comparing(Migration::version));
    return migrations;
  }

  static List<String> folders(DatabaseProduct product) {
    return switch (product) {
      case H2 -> List.of("common/", "h2/");
      case POSTGRESQL -> List.of("common/", "postgresql/");
      // The migrations in common/ use column types that MariaDB lacks.
      case MARIADB -> List.of("mariadb/");
    };
  }

  private static URL resource(String path) {
    return requireNonNull(MigrationFiles.class.getResource(ROOT + path), ROOT + path);
  }

  private static List<String> list(URL folder) throws IOException, URISyntaxException {
    if (folder.openConnection() instanceof JarURLConnection jar) {
      String prefix = jar.getEntryName();
      // Bypass the JDK's cache of jar files, because a cached file is shared and must not be
      // closed.
      jar.setUseCaches(false);
      try (JarFile file = jar.getJarFile()) {
        return file.stream()
            .map(JarEntry::getName)
            .filter(name -> name.startsWith(prefix) && name.endsWith(".sql"))
            .map(name -> name.substring(prefix.length()))
            .toList();
      }
    }
    try (Stream<Path> files = Files.list(Path.of(folder.toURI()))) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }
}
