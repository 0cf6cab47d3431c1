package dev.lanekeeper.worker.handler.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

import dev.lanekeeper.api.IdempotencyKey;
import java.net.URI;
import java.time.Instant;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.Method;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.junit.jupiter.api.Test;

class SignatureTest {
  private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

  /** Uses the test vector of the Standard Webhooks libraries. */
  @Test
  void signatureMatchesTheStandardWebhooksTestVector() {
    HttpRequest request = new BasicHttpRequest(Method.POST, URI.create("http://host/"));
    Signature.of(SECRET)
        .sign(
            request,
            new IdempotencyKey("msg_p5jXN8AQM9LWM0D4loKWxJek"),
            Instant.ofEpochSecond(1_614_265_330),
            "{\"test\": 2432232314}".getBytes(UTF_8));
    assertThat(request.getHeaders())
        .extracting(Header::getName, Header::getValue)
        .containsExactly(
            tuple("webhook-id", "msg_p5jXN8AQM9LWM0D4loKWxJek"),
            tuple("webhook-timestamp", "1614265330"),
            tuple("webhook-signature", "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="));
  }

  @Test
  void invalidBase64SecretIsNotIncludedInTheError() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Signature.of("whsec_~~~MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"))
        .withMessage("the text after whsec_ is not base64")
        .withNoCause();
  }

  @Test
  void minimumLengthAppliesToTheDecodedSecret() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Signature.of("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLa=="))
        .withMessage("it has 22 bytes; at least 24 are needed");
  }

  @Test
  void secretIsNotShown() {
    assertThat(Signature.of(SECRET)).hasToString("HmacSHA256");
  }
}
