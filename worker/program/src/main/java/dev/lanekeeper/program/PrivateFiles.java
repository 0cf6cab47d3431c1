package dev.lanekeeper.program;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Creates files and folders that only their owner can use. They have that mode from the start,
 * because a reader keeps an open file after a change of its mode. Existing ones keep theirs, and a
 * file system without POSIX modes applies its own defaults. {@link Files#createTempFile} already
 * behaves like this. Stateless.
 */
public final class PrivateFiles {
  private PrivateFiles() {}

  /** Opens a file, and creates it if it is missing. The options must allow writing. */
  public static FileChannel open(Path file, OpenOption... options) throws IOException {
    Set<OpenOption> all = new HashSet<>(List.of(options));
    all.add(StandardOpenOption.CREATE);
    return FileChannel.open(file, all, mode(file, "rw-------"));
  }

  /** Creates a folder and its parents where they are missing, and returns the folder. */
  public static Path createFolders(Path folder) throws IOException {
    return Files.createDirectories(folder, mode(folder, "rwx------"));
  }

  private static FileAttribute<?>[] mode(Path path, String permissions) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }
}
