package dev.lanekeeper.worker.handler.http;

import static dev.lanekeeper.worker.handler.http.ConfiguredHandler.plain;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageBuilder;
import dev.lanekeeper.testing.Endpoint;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which {@code Content-Type} a request has, and when the worker warns about it. */
class ContentTypeTest {
  private static final String JSON = "{\"amount\": 40.10}";

  @AutoClose private final Endpoint endpoint = new Endpoint();
  @AutoClose private final RecordedWarnings warnings = new RecordedWarnings("dev.lanekeeper");

  @ParameterizedTest
  @ValueSource(strings = {JSON, " [1, 2]\n"})
  void jsonWithoutATypeKeepsTheDefaultAndIsReportedOnce(String body) throws Exception {
    try (ConfiguredHandler handler = new ConfiguredHandler(endpoint)) {
      handler.post(plain("text"));
      handler.post(plain(body));
      handler.post(plain(body));
    }

    assertThat(contentTypes()).hasSize(3).containsOnly("application/octet-stream");
    assertThat(warnings.lines())
        .singleElement()
        .asString()
        .contains("WARN", "application/octet-stream", "--http-content-type application/json");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "text", "42", "{\"amount\":", "[1] and more"})
  void otherBodiesAreNotReported(String body) throws Exception {
    try (ConfiguredHandler handler = new ConfiguredHandler(endpoint)) {
      handler.post(plain(body));
    }

    assertThat(contentTypes()).containsExactly("application/octet-stream");
    assertThat(warnings.lines()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"application/json; charset=utf-8", "application/octet-stream"})
  void optionGivesTheTypeOfAMessageThatDeclaresNone(String type) throws Exception {
    try (ConfiguredHandler handler =
        new ConfiguredHandler(endpoint, "--http-content-type=" + type)) {
      handler.post(plain(JSON));
    }

    assertThat(contentTypes()).containsExactly(type);
    assertThat(warnings.lines()).isEmpty();
  }

  @Test
  void declaredTypeOverridesTheOption() throws Exception {
    try (ConfiguredHandler handler =
        new ConfiguredHandler(endpoint, "--http-content-type=application/json")) {
      handler.post(declaring("text/csv"));
    }

    assertThat(contentTypes()).containsExactly("text/csv");
  }

  @Test
  void jsonWithADeclaredTypeIsNotReported() throws Exception {
    try (ConfiguredHandler handler = new ConfiguredHandler(endpoint)) {
      handler.post(declaring("application/octet-stream"));
    }

    assertThat(warnings.lines()).isEmpty();
  }

  @Test
  void numberThatIsTooLargeToReadIsStillPosted() throws Exception {
    try (ConfiguredHandler handler = new ConfiguredHandler(endpoint)) {
      handler.post(plain("{\"x\":1e99999999999}"));
    }

    assertThat(contentTypes()).containsExactly("application/octet-stream");
  }

  private static Message declaring(String type) {
    return new MessageBuilder("c-7", new DedupKey("/shop", "p-1"), "purchase")
        .body(type, JSON.getBytes(UTF_8))
        .build();
  }

  private List<String> contentTypes() {
    return endpoint.requests().stream()
        .map(request -> String.valueOf(request.headers().getFirst("Content-Type")))
        .toList();
  }
}
