package dev.lanekeeper.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.Jars;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;

/** Libraries, such as PostgreSQL's driver, have better classes for newer versions of Java. */
class MultiReleaseIT {
  private static final String VERSIONED_CLASS = "org/postgresql/util/LazyCleanerImpl.class";

  @Test
  void programsUseTheDriversClassesForThisJava() throws IOException {
    for (Path program : List.of(Jars.worker(), Jars.producerTool())) {
      try (JarFile jar =
          new JarFile(program.toFile(), false, JarFile.OPEN_READ, Runtime.version())) {
        assertThat(jar.getJarEntry(VERSIONED_CLASS).getRealName())
            .as("%s", program)
            .startsWith("META-INF/versions/");
      }
    }
  }
}
