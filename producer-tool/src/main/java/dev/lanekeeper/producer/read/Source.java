package dev.lanekeeper.producer.read;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/** The bytes of a file, which can be read repeatedly. */
sealed interface Source permits Source.OnDisk, Spool {

  InputStream open() throws IOException;

  FileState state() throws IOException;

  /** A regular file, which other processes may change between reads. */
  record OnDisk(Path path) implements Source {
    @Override
    public InputStream open() throws IOException {
      return Files.newInputStream(path);
    }

    @Override
    public FileState state() throws IOException {
      BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class);
      return new FileState(found.size(), found.lastModifiedTime());
    }
  }
}
