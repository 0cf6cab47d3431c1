package dev.lanekeeper.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HandlerSettingsTest {
  private final Properties file = new Properties();
  private final Map<String, String> environment = new HashMap<>();

  @Test
  void variableOverridesTheFileUnlessItIsEmpty() {
    file.putAll(
        Map.of(
            "app.payment-fee", "0.10", "app.limit", "7 ", "app.strict", "TRUE", "topic", "ours"));
    environment.putAll(Map.of("LANEKEEPER_APP_PAYMENT_FEE", "0.250", "LANEKEEPER_APP_LIMIT", ""));
    assertThat(settings().decimal("payment-fee")).hasToString("0.250");
    assertThat(settings().integer("limit")).isEqualTo(7);
    assertThat(settings().bool("strict")).isTrue();
    assertThat(settings().has("topic")).isFalse();
  }

  @Test
  void errorsNameTheSettingWithoutItsValue() {
    file.put("app.fee", "0,25");
    assertThatThrownBy(() -> settings().text("currency"))
        .hasMessageContainingAll("app.currency is missing", "LANEKEEPER_APP_CURRENCY");
    for (Consumer<String> read :
        List.<Consumer<String>>of(
            settings()::decimal, settings()::integer, settings()::bool, settings()::secret)) {
      assertThatThrownBy(() -> read.accept("fee"))
          .hasMessageContainingAll("app.fee", "settings file")
          .hasMessageNotContaining("0,25")
          .hasNoCause();
    }
  }

  @Test
  void secretComesFromEitherAFileOrAVariable(@TempDir Path folder) throws IOException {
    Path key = folder.resolve("key");
    environment.put("LANEKEEPER_APP_KEY_FILE", key.toString());
    assertThatThrownBy(() -> settings().secret("key"))
        .hasMessageContaining("LANEKEEPER_APP_KEY_FILE");
    Files.writeString(key, "sesame\n");
    assertThat(settings().has("key")).isTrue();
    assertThat(settings().secret("key")).isEqualTo("sesame");
    environment.put("LANEKEEPER_APP_KEY", "other");
    assertThatThrownBy(() -> settings().secret("key")).hasMessageContaining("set twice");
  }

  @Test
  void byteOrderMarkIsNotPartOfASecret(@TempDir Path folder) throws IOException {
    Path key = Files.writeString(folder.resolve("key"), "\uFEFFsesame\r\n");
    file.put("app.key-file", key.toString());
    assertThat(settings().secret("key")).isEqualTo("sesame");
  }

  /** The value may be the secret itself, given in the wrong variable. */
  @Test
  void unreadableSecretFileIsExplainedWithoutItsName(@TempDir Path folder) throws IOException {
    Path key = Files.writeString(folder.resolve("sesame"), "sesame", StandardCharsets.UTF_16);
    Map.of(key, "save it as UTF-8", key.resolve("below"), "Not a directory")
        .forEach((path, reason) -> {
          environment.put("LANEKEEPER_APP_KEY_FILE", path.toString());
          assertThatThrownBy(() -> settings().secret("key"))
              .hasMessageContainingAll("LANEKEEPER_APP_KEY_FILE", reason)
              .hasMessageNotContaining("sesame")
              .hasNoCause();
        });
  }

  @Test
  void fixedValuesServeAsSettingsAndSecrets() {
    HandlerSettings fixed = HandlerSettings.of(Map.of("fee", "1", "api-key", "sesame"));
    assertThat(fixed.integer("fee")).isOne();
    assertThat(fixed.secret("api-key")).isEqualTo("sesame");
  }

  private HandlerSettings settings() {
    return HandlerSettings.from(file, environment);
  }
}
