package dev.lanekeeper.program.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CurrentCredentialsTest {
  private long now;

  @Test
  void rotatedFileIsUsedWithoutARestart(@TempDir Path folder) throws IOException {
    Path access = Files.writeString(folder.resolve("access"), "user\n");
    Path secret = Files.writeString(folder.resolve("secret"), "old\n");
    CurrentCredentials credentials =
        CurrentCredentials.of(
                Map.of(
                    "LANEKEEPER_ACCESS_KEY_FILE", access.toString(),
                    "LANEKEEPER_SECRET_KEY_FILE", secret.toString()),
                () -> now)
            .orElseThrow();
    assertThat(credentials.getSessionCredentials().getAccessSecret()).isEqualTo("old");

    Files.delete(secret);
    now += CurrentCredentials.REFRESH_INTERVAL.toNanos();
    assertThat(credentials.getSessionCredentials().getAccessSecret())
        .as("while the file is being replaced")
        .isEqualTo("old");

    Files.writeString(access, "successor\n");
    Files.writeString(secret, "new\n");
    now += CurrentCredentials.REFRESH_INTERVAL.toNanos();
    assertThat(credentials.getSessionCredentials().getAccessKey()).isEqualTo("successor");
    assertThat(credentials.getSessionCredentials().getAccessSecret()).isEqualTo("new");
  }
}
