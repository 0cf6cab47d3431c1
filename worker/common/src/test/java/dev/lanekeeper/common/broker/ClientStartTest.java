package dev.lanekeeper.common.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.java.exception.NotFoundException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ClientStartTest {
  private static final byte[] TLS_ALERT = {0x15, 3, 3, 0, 2, 2, 0x46, 0, 0, 0};

  @Test
  void closedPortIsAnUnavailableProxy() throws IOException {
    int port = closedPort();

    ProgramException failure = startFailure(port, false);

    assertThat(failure.category()).isEqualTo(ErrorCategory.UNAVAILABLE);
    assertThat(failure)
        .hasMessageStartingWith("no RocketMQ proxy at 127.0.0.1:" + port + " (")
        .hasMessageContaining("(Connection refused)")
        .hasMessageEndingWith("is the proxy running? check --endpoints, --tls");
  }

  @Test
  void silentListenerTimesOut() throws IOException {
    try (ServerSocket silent = listen()) {
      ProgramException failure = startFailure(silent.getLocalPort(), false, Duration.ofSeconds(2));

      assertThat(failure.category()).isEqualTo(ErrorCategory.UNAVAILABLE);
      assertThat(failure).hasMessageContaining("(no answer in time)");
    }
  }

  @Test
  void startThatTimesOutIsRetried() throws Exception {
    AtomicInteger starts = new AtomicInteger();
    try (ServerSocket slow = listen()) {
      String client =
          start(slow.getLocalPort(), false, Duration.ofSeconds(20))
              .start(() -> {
                if (starts.incrementAndGet() < 3) {
                  throw new IllegalStateException("FAILED", new TimeoutException());
                }
                return "client";
              });
      assertThat(client).isEqualTo("client");
    }
  }

  @Test
  void linkageErrorIsNeitherRetriedNorAnOutage() throws IOException {
    AtomicInteger starts = new AtomicInteger();
    try (ServerSocket proxy = listen()) {
      assertThatThrownBy(() ->
              start(proxy.getLocalPort(), false, Duration.ofSeconds(20))
                  .start(() -> {
                    starts.incrementAndGet();
                    throw new NoSuchMethodError("setNamespaceV2");
                  }))
          .hasMessageContaining("setNamespaceV2")
          .extracting("category")
          .isEqualTo(ErrorCategory.CONFIGURATION);
      assertThat(starts).hasValue(1);
    }
  }

  /** After a restart of the broker, a proxy knows no group for a while. */
  @Test
  void missingGroupIsRetried() throws IOException {
    AtomicInteger starts = new AtomicInteger();
    try (ServerSocket proxy = listen()) {
      ClientStart start =
          new ClientStart(
              Endpoints.parse("127.0.0.1:" + proxy.getLocalPort()),
              false,
              false,
              "ledger",
              Optional.of("group"),
              Duration.ofSeconds(20));

      String client =
          start.start(() -> {
            if (starts.incrementAndGet() < 3) {
              throw new NotFoundException(40403, "r", "no group");
            }
            return "client";
          });
      assertThat(client).isEqualTo("client");
    }
  }

  @Test
  void definiteFailureIsNotRetried() throws IOException {
    AtomicInteger starts = new AtomicInteger();
    try (ServerSocket clear = listen()) {
      ClientStart start = start(clear.getLocalPort(), false, Duration.ofSeconds(20));

      assertThatThrownBy(() ->
              start.start(() -> {
                starts.incrementAndGet();
                throw new NotFoundException(40402, "r", "No topic route info");
              }))
          .isInstanceOf(ProgramException.class);
      assertThat(starts).hasValue(1);
    }
  }

  @Test
  void plainTextToATlsProxyIsNamed() throws IOException {
    try (ServerSocket tls = listen()) {
      answer(tls, TLS_ALERT);

      ProgramException failure = startFailure(tls.getLocalPort(), false);

      assertThat(failure.category()).isEqualTo(ErrorCategory.CONFIGURATION);
      assertThat(failure).hasMessageEndingWith("requires it; use --tls");
    }
  }

  @Test
  void tlsToAPlainTextProxyIsNamed() throws IOException {
    try (ServerSocket plain = listen()) {
      answer(plain, new byte[] {0, 0, 0, 4, 0, 0, 0, 0, 0}); // An empty HTTP/2 SETTINGS frame.

      ProgramException failure = startFailure(plain.getLocalPort(), true);

      assertThat(failure.category()).isEqualTo(ErrorCategory.CONFIGURATION);
      assertThat(failure).hasMessageEndingWith("does not support it; use --no-tls");
    }
  }

  @Test
  void startThatHangsIsGivenUpAtTheDeadline() {
    CountDownLatch never = new CountDownLatch(1);
    ClientStart start = start(1, false, Duration.ofMillis(50));

    ProgramException failure =
        catchThrowableOfType(
            ProgramException.class, () -> start.start(() -> never.await(1, TimeUnit.HOURS)));

    assertThat(failure.category()).isEqualTo(ErrorCategory.UNAVAILABLE);
  }

  /** Otherwise an orphaned consumer would keep receiving messages. */
  @Test
  void clientThatStartsAfterTheDeadlineIsClosed() throws InterruptedException {
    CountDownLatch goOn = new CountDownLatch(1);
    CountDownLatch closed = new CountDownLatch(1);
    AutoCloseable client = closed::countDown;
    ClientStart start = start(1, false, Duration.ofMillis(50));

    ProgramException failure =
        catchThrowableOfType(
            ProgramException.class,
            () ->
                start.start(() -> {
                  goOn.await();
                  return client;
                }));
    assertThat(failure.category()).isEqualTo(ErrorCategory.UNAVAILABLE);
    assertThat(closed.getCount()).isEqualTo(1);
    goOn.countDown();
    assertThat(closed.await(10, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void clientThatStartsIsReturned() {
    assertThat(start(8081, false).start(() -> "client")).isEqualTo("client");
  }

  @Test
  void closeIsBounded() {
    CountDownLatch never = new CountDownLatch(1);

    assertThat(BoundedClose.close(() -> {}, Duration.ofSeconds(5))).isTrue();
    assertThat(
            BoundedClose.close(
                () -> assertThat(never.await(1, TimeUnit.HOURS)).isTrue(), Duration.ofMillis(50)))
        .isFalse();
  }

  private static int closedPort() throws IOException {
    try (ServerSocket socket = listen()) {
      return socket.getLocalPort();
    }
  }

  private static ProgramException startFailure(int port, boolean tls) {
    return startFailure(port, tls, Duration.ofSeconds(20));
  }

  private static ProgramException startFailure(int port, boolean tls, Duration deadline) {
    ClientConfiguration configuration =
        ClientConfiguration.newBuilder()
            .setEndpoints("127.0.0.1:" + port)
            .enableSsl(tls)
            .setRequestTimeout(Duration.ofSeconds(1))
            .setMaxStartupAttempts(1)
            .build();
    return catchThrowableOfType(
        ProgramException.class,
        () ->
            start(port, tls, deadline)
                .start(() ->
                    ClientServiceProvider.loadService()
                        .newProducerBuilder()
                        .setClientConfiguration(configuration)
                        .setTopics("ledger")
                        .build()));
  }

  private static ClientStart start(int port, boolean tls) {
    return start(port, tls, Duration.ofSeconds(10));
  }

  private static ClientStart start(int port, boolean tls, Duration deadline) {
    return new ClientStart(
        Endpoints.parse("127.0.0.1:" + port), tls, false, "ledger", Optional.empty(), deadline);
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 50, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
  }

  /** Answers each connection with these bytes, until the socket is closed. */
  private static void answer(ServerSocket server, byte[] bytes) {
    Thread thread =
        new Thread(() -> {
          while (!server.isClosed()) {
            try (Socket socket = server.accept();
                InputStream in = socket.getInputStream()) {
              in.readNBytes(24);
              socket.getOutputStream().write(bytes);
              socket.shutdownOutput();
              // A close with bytes unread is a reset, which can overtake the answer.
              in.transferTo(OutputStream.nullOutputStream());
            } catch (IOException closed) {
              if (!server.isClosed()) {
                throw new UncheckedIOException(closed);
              }
            }
          }
        });
    thread.setDaemon(true);
    thread.start();
  }
}
