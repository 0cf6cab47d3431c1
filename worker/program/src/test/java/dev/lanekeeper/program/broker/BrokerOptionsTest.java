package dev.lanekeeper.program.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.program.settings.DurationConverter;
import java.time.Duration;
import java.util.Map;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.SessionCredentials;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

class BrokerOptionsTest {

  @Test
  void defaultsReachALocalProxyInPlainText() {
    ClientConfiguration configuration = parse().clientConfiguration(Map.of());

    assertThat(configuration.getEndpoints()).isEqualTo("127.0.0.1:8081");
    assertThat(configuration.isSslEnabled()).isFalse();
    assertThat(configuration.getRequestTimeout()).isEqualTo(Duration.ofSeconds(3));
    assertThat(configuration.getMaxStartupAttempts()).isEqualTo(1);
    assertThat(configuration.getCredentialsProvider()).isEmpty();
  }

  @Test
  void tlsIsEnabledForRemoteEndpoints() {
    assertThat(parse("--endpoints", "proxy.example:8081").tls()).isTrue();
    assertThat(parse("--endpoints", "proxy.example:8081", "--no-tls").tls()).isFalse();
    assertThat(parse("--tls").tls()).isTrue();
    assertThat(parse("--request-timeout", "500ms").requestTimeout())
        .isEqualTo(Duration.ofMillis(500));
  }

  @ParameterizedTest
  @CsvSource({
    "--endpoints=proxy.example:8081, true",
    "--endpoints=proxy.example:8081 --tls, true",
    "--endpoints=proxy.example:8081 --no-tls-verify, false",
    "--tls, false",
    "--tls-verify, true"
  })
  void certificatesAreVerifiedExceptOnLoopback(String options, boolean verifies) {
    Tls tls = Tls.of(parse(options.split(" ", -1)).clientConfiguration(Map.of()));

    assertThat(tls.isEnabled()).isTrue();
    assertThat(tls.verifies()).isEqualTo(verifies);
  }

  @Test
  void credentialsComeFromTheEnvironment() throws Exception {
    SessionCredentials credentials =
        parse()
            .clientConfiguration(
                Map.of("LANEKEEPER_ACCESS_KEY", "user", "LANEKEEPER_SECRET_KEY", "s3cret"))
            .getCredentialsProvider()
            .orElseThrow()
            .getSessionCredentials();

    assertThat(credentials.getAccessKey()).isEqualTo("user");
    assertThat(credentials.getAccessSecret()).isEqualTo("s3cret");
  }

  @Test
  void incompleteCredentialsAreRefused() {
    assertThatThrownBy(() -> parse().clientConfiguration(Map.of("LANEKEEPER_SECRET_KEY", "s3cret")))
        .isInstanceOf(ProgramException.class)
        .hasMessageContaining("only one of LANEKEEPER_ACCESS_KEY")
        .hasMessageNotContaining("s3cret");
  }

  @Test
  void namespaceReachesTheClientAndDistinguishesDestinations() {
    BrokerOptions hosted = parse("--namespace", "rmq-1");

    assertThat(hosted.clientConfiguration(Map.of()).getNamespace()).isEqualTo("rmq-1");
    assertThat(hosted.destination()).isEqualTo("127.0.0.1:8081/rmq-1");
    assertThat(parse().destination()).isEqualTo("127.0.0.1:8081");
  }

  private static BrokerOptions parse(String... arguments) {
    Holder holder = new Holder();
    new CommandLine(holder)
        .registerConverter(Duration.class, new DurationConverter())
        .setCaseInsensitiveEnumValuesAllowed(true)
        .parseArgs(arguments);
    return holder.broker;
  }

  @Command
  static final class Holder {
    @Mixin BrokerOptions broker = new BrokerOptions();
  }

  @ParameterizedTest
  @CsvSource({
    "--tls, missing.pem, missing.pem cannot be read",
    "--tls, pom.xml, pom.xml has no valid certificate",
    "--no-tls, pom.xml, TLS is off",
    "--no-tls-verify, pom.xml, --no-tls-verify contradicts --tls-ca"
  })
  void unusableCertificatesStopTheStart(String tls, String file, String problem) {
    assertThatThrownBy(() -> parse(tls, "--tls-ca", file).clientConfiguration(Map.of()))
        .hasMessageContaining(problem);
  }
}
