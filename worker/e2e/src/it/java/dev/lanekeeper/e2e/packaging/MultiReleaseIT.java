package dev.lanekeeper.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.Jars;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;

/** MariaDB's driver sets its keep-alive options only in its classes for Java 11 and later. */
class MultiReleaseIT {
  private static final String SOCKET_OPTIONS = "org/mariadb/jdbc/client/SocketHelper.class";

  @Test
  void programsUseTheDriversClassesForThisJava() throws IOException {
    for (Path program : List.of(Jars.worker(), Jars.producerTool())) {
      try (JarFile jar =
          new JarFile(program.toFile(), false, JarFile.OPEN_READ, Runtime.version())) {
        assertThat(jar.getJarEntry(SOCKET_OPTIONS).getRealName())
            .as("%s", program)
            .startsWith("META-INF/versions/");
      }
    }
  }
}
