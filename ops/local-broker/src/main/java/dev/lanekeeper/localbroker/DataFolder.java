package dev.lanekeeper.localbroker;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;

/**
 * The folder for messages, offsets, settings and logs. A file lock restricts it to one process; the
 * operating system releases the lock even after a crash.
 */
final class DataFolder implements Closeable {
  private final Path path;
  private final FileChannel lockFile;

  private DataFolder(Path path, FileChannel lockFile) {
    this.path = path;
    this.lockFile = lockFile;
  }

  static DataFolder open(Path folder) throws RefusedException {
    Path path = folder.toAbsolutePath().normalize();
    try {
      createPrivate(path.resolve("conf"));
      createPrivate(path.resolve("logs"));
      return new DataFolder(path, lock(path));
    } catch (IOException e) {
      throw new RefusedException(
          ExitStatus.IO,
          String.format(
              Locale.ROOT,
              "data folder %s cannot be written (%s): choose another with --data",
              path,
              e));
    }
  }

  /** Creates a folder and its missing parents for their owner only, where POSIX modes exist. */
  static Path createPrivate(Path folder) throws IOException {
    return folder.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? Files.createDirectories(
            folder,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")))
        : Files.createDirectories(folder);
  }

  private static FileChannel lock(Path path) throws IOException, RefusedException {
    Path file = path.resolve("local-broker.lock");
    FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    if (!tryLock(channel)) {
      channel.close();
      throw new RefusedException(
          ExitStatus.UNAVAILABLE,
          String.format(
              Locale.ROOT,
              "data folder %s is in use by another local broker (process %s): stop that one, or choose another with --data",
              path,
              Files.readString(file).strip()));
    }
    channel.truncate(0);
    channel.write(
        ByteBuffer.wrap((ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.UTF_8)));
    return channel;
  }

  private static boolean tryLock(FileChannel channel) throws IOException {
    try {
      FileLock lock = channel.tryLock();
      return lock != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }

  Path path() {
    return path;
  }

  Path logs() {
    return path.resolve("logs");
  }

  Path certificate() {
    return path.resolve("conf").resolve("tls.crt");
  }

  Path privateKey() {
    return path.resolve("conf").resolve("tls.key");
  }

  Path proxySettings() {
    return path.resolve("conf").resolve("rmq-proxy.json");
  }

  @Override
  public void close() throws IOException {
    lockFile.close();
  }
}
