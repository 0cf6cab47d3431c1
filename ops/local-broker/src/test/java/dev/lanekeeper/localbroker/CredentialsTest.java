package dev.lanekeeper.localbroker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CredentialsTest {
  @Test
  void fileMayBeginWithAByteOrderMark(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("acl"), "\uFEFFaccessKey: a\r\nsecretKey: b\r\n");

    assertThat(Credentials.read(file)).isEqualTo(new Credentials("a", "b"));
  }
}
