package dev.lanekeeper.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateFilesTest {
  @TempDir Path folder = Path.of("");

  @Test
  void newFilesAndFoldersAreForTheirOwnerOnly() throws IOException {
    write(PrivateFiles.createFolders(folder.resolve("a/b")).resolve("result"));

    assertThat(mode(folder.resolve("a"))).isEqualTo("rwx------");
    assertThat(mode(folder.resolve("a/b"))).isEqualTo("rwx------");
    assertThat(mode(folder.resolve("a/b/result"))).isEqualTo("rw-------");
  }

  @Test
  void existingFilesAndFoldersKeepTheirMode() throws IOException {
    Path file = Files.createFile(folder.resolve("result"));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-x---"));

    write(PrivateFiles.createFolders(folder).resolve("result"));

    assertThat(mode(folder)).isEqualTo("rwxr-x---");
    assertThat(mode(file)).isEqualTo("rw-r-----");
  }

  @Test
  void fileSystemNeedsNoPosixModes() throws IOException {
    try (FileSystem zip =
        FileSystems.newFileSystem(folder.resolve("files.zip"), Map.of("create", "true"))) {
      assertThat(zip.supportedFileAttributeViews()).doesNotContain("posix");

      write(PrivateFiles.createFolders(zip.getPath("/a/b")).resolve("result"));

      assertThat(Files.readString(zip.getPath("/a/b/result"))).isEqualTo("line\n");
    }
  }

  private static void write(Path path) throws IOException {
    try (ResultFile file = ResultFile.replacing(path)) {
      file.append("line".getBytes(UTF_8));
    }
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }
}
