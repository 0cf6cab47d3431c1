package dev.lanekeeper.worker.handler.http;

import static dev.lanekeeper.worker.handler.http.ConfiguredHandler.plain;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.TryAgainException;
import dev.lanekeeper.api.UnknownOutcomeException;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.testing.Endpoint;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The errors for redirects that are not followed, from a real server. */
class RedirectErrorTest {
  @AutoClose private final Endpoint endpoint = new Endpoint();
  @AutoClose private final ConfiguredHandler handler = new ConfiguredHandler(endpoint);

  @ParameterizedTest
  @CsvSource({
    "301, /hook/?code=s3cret, /hook/",
    "302, /login#s3cret, /login",
    "303, /done, /done",
    "301, //me:s3cret@HOST/new?code=s3cret, //me:***@HOST/new"
  })
  void errorNamesTheLocationWithoutItsQuery(int status, String location, String shown) {
    String host = endpoint.url().getAuthority();
    redirect(status, location.replace("HOST", host));

    assertThatThrownBy(() -> handler.post(plain("text")))
        .isInstanceOf(UnknownOutcomeException.class)
        .hasMessageEndingWith(
            "/hook answered " + status + ": it redirects to " + shown.replace("HOST", host))
        .satisfies(error ->
            assertThat(ErrorText.withoutResponse(ErrorText.brief(error)))
                .doesNotContain("redirects"));
    assertThat(endpoint.requests()).hasSize(1);
  }

  @Test
  void redirectToAnotherServerIsNamedWithoutItsQuery() {
    try (Endpoint other = new Endpoint()) {
      redirect(308, other.url().toString());

      assertThatThrownBy(() -> handler.post(plain("text")))
          .isInstanceOf(TryAgainException.class)
          .hasMessageEndingWith(
              other.url().resolve("/hook") + ": only the host of --http-url is called")
          .hasMessageNotContaining("?");
    }
  }

  @Test
  void malformedLocationIsNamedWithoutItsQuery() {
    redirect(307, "/a b?code=s3cret");

    assertThatThrownBy(() -> handler.post(plain("text")))
        .hasMessageEndingWith("redirects to /a b: that is no valid URL")
        .hasNoCause();
  }

  @Test
  void redirectWithoutALocationShowsItsBody() {
    endpoint.answers(Endpoint.text(301, "moved"));

    assertThatThrownBy(() -> handler.post(plain("text"))).hasMessageEndingWith("301: moved");
  }

  /** Answers as Express and Apache do, whose bodies repeat the location. */
  private void redirect(int status, String location) {
    endpoint.answers((server, exchange) -> {
      exchange.getResponseHeaders().add("Location", location);
      Endpoint.text(status, "Redirecting to " + location).answer(server, exchange);
    });
  }
}
