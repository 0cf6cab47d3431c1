package dev.lanekeeper.worker.handler.http;

import dev.lanekeeper.common.broker.ClientThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import org.apache.hc.client5.http.async.AsyncExecCallback;
import org.apache.hc.client5.http.async.AsyncExecChain;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.TlsConfig;
import org.apache.hc.client5.http.impl.ChainElement;
import org.apache.hc.client5.http.impl.async.CloseableHttpAsyncClient;
import org.apache.hc.client5.http.impl.async.HttpAsyncClients;
import org.apache.hc.client5.http.impl.nio.PoolingAsyncClientConnectionManagerBuilder;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.core5.concurrent.DefaultThreadFactory;
import org.apache.hc.core5.concurrent.FutureCallback;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.nio.AsyncEntityProducer;
import org.apache.hc.core5.http.nio.entity.BasicAsyncEntityProducer;
import org.apache.hc.core5.http.nio.support.BasicRequestProducer;
import org.apache.hc.core5.http2.HttpVersionPolicy;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.reactor.IOReactorConfig;
import org.apache.hc.core5.util.Timeout;

/**
 * Sends each request on a new connection. The endpoint could close a reused connection while a
 * request is in transit, and it would then be unknown whether the request was processed.
 * Thread-safe.
 */
final class HttpTransport implements AutoCloseable {
  private static final String EXCHANGE = Exchange.class.getName();

  private final CloseableHttpAsyncClient client;

  /** Starts the client. The timeout applies separately to connecting and to the TLS handshake. */
  HttpTransport(Duration connectTimeout) {
    Timeout timeout = Timeout.of(connectTimeout);
    this.client =
        HttpAsyncClients.custom()
            .setIOReactorConfig(
                IOReactorConfig.custom().setIoThreadCount(ClientThreads.poolSize()).build())
            .setConnectionManager(
                PoolingAsyncClientConnectionManagerBuilder.create()
                    .setMaxConnTotal(Integer.MAX_VALUE)
                    .setMaxConnPerRoute(Integer.MAX_VALUE)
                    .setDefaultConnectionConfig(
                        ConnectionConfig.custom().setConnectTimeout(timeout).build())
                    .setDefaultTlsConfig(
                        TlsConfig.custom()
                            .setHandshakeTimeout(timeout)
                            .setVersionPolicy(HttpVersionPolicy.FORCE_HTTP_1)
                            .build())
                    .build())
            .setConnectionReuseStrategy((request, response, context) -> false)
            .addExecInterceptorBefore(
                ChainElement.MAIN_TRANSPORT.name(), "begin", HttpTransport::begin)
            .disableAutomaticRetries()
            .disableRedirectHandling()
            .disableCookieManagement()
            .disableAuthCaching()
            .setThreadFactory(new DefaultThreadFactory("http-handler", true))
            .build();
    client.start();
  }

  /**
   * Sends a request asynchronously, and passes its response or failure to the given {@link
   * Exchange}.
   */
  void send(HttpRequest request, byte[] body, Exchange exchange) {
    request.addHeader("Connection", "close");
    HttpClientContext context = HttpClientContext.create();
    context.setAttribute(EXCHANGE, exchange);
    var unused =
        client.execute(
            new BasicRequestProducer(request, new BasicAsyncEntityProducer(body, null)),
            exchange,
            context,
            new FailureCallback(exchange));
  }

  /**
   * Marks the request as sent, or aborts it if it was cancelled. The client calls this after
   * connecting and before sending anything.
   */
  private static void begin(
      HttpRequest request,
      AsyncEntityProducer body,
      AsyncExecChain.Scope scope,
      AsyncExecChain chain,
      AsyncExecCallback callback)
      throws HttpException, IOException {
    if (!((Exchange) scope.clientContext.getAttribute(EXCHANGE)).begin(scope.execRuntime)) {
      throw new IOException("given up before it was sent");
    }
    chain.proceed(request, body, scope, callback);
  }

  @Override
  public void close() {
    client.close(CloseMode.IMMEDIATE);
  }

  private record FailureCallback(Exchange exchange) implements FutureCallback<Void> {
    @Override
    public void completed(Void nothing) {}

    @Override
    public void failed(Exception cause) {
      exchange.failed(cause);
    }

    @Override
    public void cancelled() {
      exchange.failed(new CancellationException());
    }
  }
}
