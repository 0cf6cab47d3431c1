package dev.lanekeeper.common.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.settings.Decision;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verification is turned on, so that servers on loopback count as remote ones. */
@Isolated("changes the JVM's trust store")
class TlsDecisionTest {
  private static final String PASSWORD = "only for this test";
  private static final String TRUST_STORE = "javax.net.ssl.trustStore";

  @TempDir private static Path folder = Path.of("");

  @BeforeAll
  static void createCertificateOfLocalhost() throws Exception {
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    Process process =
        new ProcessBuilder(
                keytool,
                "-genkeypair",
                "-keyalg",
                "EC",
                "-dname",
                "CN=proxy",
                "-ext",
                "san=dns:localhost",
                "-keystore",
                "server.p12",
                "-storepass",
                PASSWORD)
            .directory(folder.toFile())
            .start();
    assertThat(process.waitFor()).isZero();
  }

  @AfterEach
  void restoreTrustStore() {
    System.clearProperty(TRUST_STORE);
    System.clearProperty(TRUST_STORE + "Password");
  }

  @Test
  void unknownCertificateLeavesThreeChoices() throws Exception {
    try (ServerSocket server = serve(tlsServer())) {
      assertThat(find("localhost", server).orElseThrow().choices())
          .extracting(Decision.Choice::key)
          .containsExactly("tls-ca", "tls-verify", "tls");
    }
  }

  @Test
  void certificateThatTheJvmTrustsMustNameTheHost() throws Exception {
    System.setProperty(TRUST_STORE, folder.resolve("server.p12").toString());
    System.setProperty(TRUST_STORE + "Password", PASSWORD);

    try (ServerSocket server = serve(tlsServer())) {
      assertThat(find("localhost", server)).isEmpty();
      assertThat(find("127.0.0.1", server).orElseThrow().question())
          .contains("not issued for 127.0.0.1");
    }
  }

  @Test
  void serverWithoutTlsLeavesOneChoice() throws IOException {
    try (ServerSocket server = serve(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))) {
      assertThat(find("127.0.0.1", server).orElseThrow().choices())
          .extracting(Decision.Choice::key)
          .containsExactly("tls");
    }
  }

  @Test
  void outageRaisesNoQuestion() throws IOException {
    try (Socket notListening = new Socket()) {
      notListening.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));

      assertThat(TlsDecision.find(verifying("127.0.0.1:" + notListening.getLocalPort()))).isEmpty();
    }
  }

  @Test
  void remoteNameServerIsVerifiedBesideAProxyOnLoopback() {
    Tls proxy =
        new Tls(true, Optional.empty(), Optional.empty(), Endpoints.parse("127.0.0.1:8081"));
    NameServers remote =
        new NameServers(Endpoints.parse("mq.example:9876"), Optional.empty(), proxy, "");

    assertThat(proxy.verifies()).isFalse();
    assertThat(remote.tls().verifies()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "2, mq.example, MQ.example., true",
    "2, *.mq.example, a.mq.example, true",
    "2, *.mq.example, a.b.mq.example, false",
    "2, *.mq.example, mq.example, false",
    "2, mq.example, other-mq.example, false",
    "2, *.0.2.1, 192.0.2.1, false",
    "7, 192.0.2.1, 192.0.2.1, true",
    "7, 192.0.2.1, 192.0.2.2, false",
    "7, 2001:db8:0:0:0:0:0:1, [2001:db8::1], true",
    "1, mq.example, mq.example, false"
  })
  void namesAreComparedAsBrowsersDo(int type, String name, String host, boolean matches) {
    assertThat(CertificateNames.matches(type, name, host)).isEqualTo(matches);
  }

  private static Optional<Decision> find(String host, ServerSocket server) {
    return TlsDecision.find(verifying(host + ":" + server.getLocalPort()));
  }

  private static Tls verifying(String address) {
    return new Tls(true, Optional.empty(), Optional.of(true), Endpoints.parse(address));
  }

  private static ServerSocket tlsServer() throws Exception {
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(
        KeyStore.getInstance(folder.resolve("server.p12").toFile(), PASSWORD.toCharArray()),
        PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context
        .getServerSocketFactory()
        .createServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  /** Greets each client, until the socket is closed. */
  private static ServerSocket serve(ServerSocket server) {
    Thread.startVirtualThread(() -> {
      while (!server.isClosed()) {
        try (Socket client = server.accept()) {
          client.getOutputStream().write("\0\0\0 the settings of HTTP/2".getBytes(UTF_8));
          client.getInputStream().readAllBytes();
        } catch (IOException _) {
          // The client has refused the server.
        }
      }
    });
    return server;
  }
}
