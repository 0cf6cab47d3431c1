package dev.lanekeeper.worker.handler.http;

import static dev.lanekeeper.worker.handler.http.ConfiguredHandler.plain;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.MessageBuilder;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.testing.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code --http-headers-file} against a real server. */
class HeadersFileTest {
  private static final String TOKEN = "open-sesame";

  private final Path file;
  @AutoClose private final Endpoint endpoint = new Endpoint();

  HeadersFileTest(@TempDir Path folder) {
    this.file = folder.resolve("headers");
  }

  @Test
  void everyLineIsAHeader() throws Exception {
    String lines = "# billing\r\nAuthorization: Bearer a:b\r\n\r\nX-Scope:read \nx-scope:\twrite\n";
    try (ConfiguredHandler handler = handlerWith(lines)) {
      handler.post(plain("text"));
    }

    assertThat(endpoint.requests().get(0).headers())
        .containsEntry("Authorization", List.of("Bearer a:b"))
        .containsEntry("X-scope", List.of("read", "write"));
  }

  @Test
  void redirectOnTheSameHostKeepsTheHeaders() throws Exception {
    endpoint.answers(Endpoint.status(307, "Location", "/moved"));
    try (ConfiguredHandler handler = handlerWith("Authorization: " + TOKEN)) {
      handler.post(plain("text"));
    }

    assertThat(sentTokens()).containsExactly(TOKEN, TOKEN);
  }

  @Test
  void changedFileAppliesToTheNextRequest() throws Exception {
    try (ConfiguredHandler handler = handlerWith("Authorization: old")) {
      handler.post(plain("text"));
      Files.writeString(file, "Authorization: new");
      handler.post(plain("text"));
    }

    assertThat(sentTokens()).containsExactly("old", "new");
  }

  /** An {@link EnvironmentException} without a cause uses no attempt, and claims no effect. */
  @ParameterizedTest
  @ValueSource(strings = {"", TOKEN, "Host: " + TOKEN})
  void nothingIsSentWhileTheFileIsUnusable(String content) throws Exception {
    try (ConfiguredHandler handler = handlerWith("Authorization: old")) {
      Files.writeString(file, content);
      assertThatThrownBy(() -> handler.post(plain("text")))
          .isInstanceOf(EnvironmentException.class)
          .hasNoCause()
          .hasMessageContaining("--http-headers-file " + file)
          .hasMessageNotContaining(TOKEN);

      Files.writeString(file, "Authorization: new");
      handler.post(plain("text"));
    }

    assertThat(sentTokens()).containsExactly("new");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "open-sesame                  | line 2: write it as Name: value",
        "Bearer open-sesame: 1        | line 2: write it as Name: value",
        ": open-sesame                | line 2: write it as Name: value",
        "open-sesame:                 | line 2: write it as Name: value",
        "X-Key: open-sesame-é         | line 2: the value may have only printable ASCII",
        "content-TYPE: open-sesame    | line 2: the handler sets content-TYPE itself; use --http-content-type",
        "ce-tenant: open-sesame       | line 2: the handler sets ce-tenant itself; remove the line",
        "Transfer-Encoding: chunked   | line 2: the handler sets Transfer-Encoding itself"
      })
  void invalidLineStopsTheStartAndIsNotPrinted(String line, String reason) {
    assertThatThrownBy(() -> handlerWith("X-Tenant: 7\n" + line).close())
        .isInstanceOfSatisfying(
            ProgramException.class,
            failure -> assertThat(failure.category()).isEqualTo(ErrorCategory.CONFIGURATION))
        .hasMessageContaining("--http-headers-file " + file + " cannot be used: " + reason)
        .hasMessageNotContaining(TOKEN);
  }

  @Test
  void everyHeaderOfARealRequestIsRefused() throws Exception {
    Path secret = Files.writeString(file.resolveSibling("secret"), TOKEN.repeat(3));
    try (ConfiguredHandler handler =
        new ConfiguredHandler(endpoint, "--http-secret-file=" + secret)) {
      handler.post(
          new MessageBuilder("c-7", new DedupKey("/shop", "p-1"), "purchase")
              .sequence(1)
              .traceParent("00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01")
              .property("tracestate", "vendor=1")
              .json("{}")
              .build());
    }

    assertThat(endpoint.requests().get(0).headers().keySet())
        .contains("Host", "Webhook-signature", "Tracestate")
        .allSatisfy(name ->
            assertThatThrownBy(() -> handlerWith(name + ": 1").close())
                .hasMessageContaining("the handler sets " + name + " itself"));
  }

  @Test
  void tokenThatTheEndpointRepeatsIsMaskedInTheError() throws Exception {
    endpoint.answers(Endpoint.text(401, "tenant 7 has no Bearer token '" + TOKEN + "'"));
    try (ConfiguredHandler handler = handlerWith("Authorization: Bearer " + TOKEN + "\nX-Id: 7")) {
      assertThatThrownBy(() -> handler.post(plain("text")))
          .isInstanceOf(RejectedMessageException.class)
          .hasMessageEndingWith("answered 401: tenant 7 has no Bearer token '***'");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Cookie: session=%s; theme=dark", "Authorization: Token token=\"%s\""})
  void tokenThatIsOnlyAPartOfItsHeaderIsMaskedToo(String header) throws Exception {
    endpoint.answers(Endpoint.text(401, "invalid token " + TOKEN));

    try (ConfiguredHandler handler = handlerWith(String.format(Locale.ROOT, header, TOKEN))) {
      assertThatThrownBy(() -> handler.post(plain("text")))
          .hasMessageEndingWith("invalid token ***");
    }
  }

  @Test
  void tokenWithJsonEscapesIsMaskedInTheError() throws Exception {
    endpoint.answers(Endpoint.text(401, "{\"token\":\"open\\/ses\\u002Bame\"}"));

    try (ConfiguredHandler handler = handlerWith("Authorization: Bearer open/ses+ame")) {
      assertThatThrownBy(() -> handler.post(plain("text")))
          .hasMessageEndingWith("answered 401: {\"token\":\"***\"}");
    }
  }

  @Test
  void tokenInTheLocationOfARedirectIsMasked() throws Exception {
    endpoint.answers(Endpoint.status(302, "Location", "/login/" + TOKEN));

    try (ConfiguredHandler handler = handlerWith("Authorization: Bearer " + TOKEN)) {
      assertThatThrownBy(() -> handler.post(plain("text"))).hasMessageEndingWith("/login/***");
    }
  }

  /** Workers record this digest in the database, and commands compare theirs with it. */
  @Test
  void digestOfTheSettingsShowsAMissingFileButNoValue() throws Exception {
    try (ConfiguredHandler first = handlerWith("Authorization: old");
        ConfiguredHandler second = handlerWith("Authorization: new");
        ConfiguredHandler without = new ConfiguredHandler(endpoint)) {
      assertThat(first.handlers().build().settings())
          .isEqualTo(second.handlers().build().settings())
          .isNotEqualTo(without.handlers().build().settings());
    }
  }

  private ConfiguredHandler handlerWith(String lines) throws IOException {
    Files.writeString(file, lines);
    return new ConfiguredHandler(endpoint, "--http-headers-file=" + file);
  }

  private List<String> sentTokens() {
    return endpoint.requests().stream()
        .map(request -> String.valueOf(request.headers().getFirst("Authorization")))
        .toList();
  }
}
