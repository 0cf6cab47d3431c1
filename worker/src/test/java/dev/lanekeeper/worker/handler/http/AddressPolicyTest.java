package dev.lanekeeper.worker.handler.http;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.Endpoint;
import dev.lanekeeper.testing.ProcessingFixture;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Loopback and private targets are called only with an explicit option. */
class AddressPolicyTest {
  private static final String PUBLIC = "93.184.216.34";
  private static final String LOOPBACK = "127.0.0.1";

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);
  private final Endpoint endpoint = new Endpoint();

  @AfterEach
  void close() {
    endpoint.close();
    fixture.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://127.0.0.1:1/", "http://localhost/", "http://[::1]/"})
  void addressThatIsNotPublicNeedsAFlag(String url) {
    AddressPolicy.Resolver resolver = InetAddress::getAllByName;
    assertRefusedAtStart(url, resolver);
    new AddressPolicy(true, resolver).requireAllowed(URI.create(url));
  }

  @Test
  void hostThatResolvesToAnyPrivateAddressIsRefused() {
    assertRefusedAtStart("http://shop.example/", _ -> addresses(PUBLIC, LOOPBACK));
    assertRefusedAtStart("http://shop.example/", _ -> addresses("10.1.2.3"));
  }

  private static void assertRefusedAtStart(String url, AddressPolicy.Resolver resolver) {
    assertThatThrownBy(() -> handler(URI.create(url), resolver))
        .isInstanceOfSatisfying(
            ProgramException.class,
            failure -> assertThat(failure.category()).isEqualTo(ErrorCategory.CONFIGURATION))
        .hasMessageContaining("is not a public address")
        .hasMessageContaining("--http-allow-private");
  }

  @Test
  void unresolvableHostIsAnEnvironmentFailure() {
    useResolver(host -> {
      throw new UnknownHostException(host);
    });
    assertEnvironmentFailure("127.0.0.1 cannot be resolved");
    assertThat(endpoint.requests()).isEmpty();
  }

  /** The endpoint is local; only the fake resolver reports a public address. */
  @Test
  void hostThatResolvesToAPrivateAddressAfterStartupIsNotCalled() {
    useResolver(resolvingInSequence(PUBLIC, PUBLIC, LOOPBACK));
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
    assertEnvironmentFailure("is not a public address", 2);
    assertThat(endpoint.requests()).hasSize(1);
    assertThat(fixture.query("select state from effect where event_id = '2'"))
        .containsExactly("failed");
  }

  @Test
  void addressIsCheckedAgainAfterARedirect() {
    useResolver(resolvingInSequence(PUBLIC, PUBLIC, LOOPBACK));
    endpoint.answers(Endpoint.status(307, "Location", "/moved"));
    assertEnvironmentFailure("is not a public address");
    assertThat(endpoint.requests()).hasSize(1);
  }

  private void assertEnvironmentFailure(String message) {
    assertEnvironmentFailure(message, 1);
  }

  private void assertEnvironmentFailure(String message, long sequence) {
    assertThat(fixture.process(sequenced("A", sequence)))
        .isInstanceOfSatisfying(
            Outcome.TryAgain.class,
            again -> assertThat(again.cause()).hasMessageContaining(message));
    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.ENVIRONMENT);
  }

  private void useResolver(AddressPolicy.Resolver resolver) {
    fixture.useEffectHandler(handler(endpoint.url(), resolver), OnUnknownEffect.AGAIN);
  }

  private static HttpHandler handler(URI url, AddressPolicy.Resolver resolver) {
    Duration timeout = Duration.ofSeconds(20);
    return new HttpHandler(
        new HttpSettings(
            url,
            timeout,
            timeout,
            100,
            Set.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false),
        new AddressPolicy(false, resolver),
        System::nanoTime,
        Instant::now);
  }

  private static AddressPolicy.Resolver resolvingInSequence(String... addresses) {
    Queue<String> left = new ConcurrentLinkedQueue<>(List.of(addresses));
    return _ -> addresses(left.remove());
  }

  private static InetAddress[] addresses(String... addresses) throws UnknownHostException {
    InetAddress[] all = new InetAddress[addresses.length];
    for (int i = 0; i < addresses.length; i++) {
      all[i] = InetAddress.getByName(addresses[i]);
    }
    return all;
  }

  @ParameterizedTest
  @CsvSource({
    "93.184.216.34, true",
    "2606:2800:220:1:248:1893:25c8:1946, true",
    "10.1.2.3, false",
    "172.31.0.1, false",
    "192.168.1.1, false",
    "169.254.169.254, false",
    "100.64.0.1, false",
    "0.0.0.0, false",
    "0.1.2.3, false",
    "198.18.0.1, false",
    "224.0.0.1, false",
    "255.255.255.255, false",
    "::ffff:10.0.0.1, false",
    "64:ff9b::a00:1, false",
    "2002:a00:1::1, false",
    "fc00::1, false",
    "fe80::1, false",
    "::, false"
  })
  void addressesAreClassifiedAsPublicOrNot(String address, boolean isPublic) throws Exception {
    assertThat(AddressPolicy.isPublic(InetAddress.getByName(address))).isEqualTo(isPublic);
  }
}
