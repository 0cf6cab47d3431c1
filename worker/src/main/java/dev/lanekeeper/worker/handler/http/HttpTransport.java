package dev.lanekeeper.worker.handler.http;

import dev.lanekeeper.common.broker.ClientThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.concurrent.CancellationException;
import java.util.function.UnaryOperator;
import org.apache.hc.client5.http.async.AsyncExecCallback;
import org.apache.hc.client5.http.async.AsyncExecChain;
import org.apache.hc.client5.http.async.methods.InflatingAsyncDataConsumer;
import org.apache.hc.client5.http.async.methods.InflatingGzipDataConsumer;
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
import org.apache.hc.core5.http.nio.AsyncDataConsumer;
import org.apache.hc.core5.http.nio.AsyncEntityProducer;
import org.apache.hc.core5.http.nio.entity.BasicAsyncEntityProducer;
import org.apache.hc.core5.http.nio.support.BasicRequestProducer;
import org.apache.hc.core5.http2.HttpVersionPolicy;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.reactor.IOReactorConfig;
import org.apache.hc.core5.util.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Sends each request on a new connection. The endpoint could close a reused connection while a
 * request is in transit, and it would then be unknown whether the request was processed.
 * Thread-safe.
 */
final class HttpTransport implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(HttpTransport.class);
  private static final String EXCHANGE = Exchange.class.getName();

  private final CloseableHttpAsyncClient client;
  private volatile boolean isClosed;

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
            .setConnectionReuseStrategy((_, _, _) -> false)
            .addExecInterceptorBefore(
                ChainElement.MAIN_TRANSPORT.name(), "begin", HttpTransport::begin)
            .setContentDecoderMap(decoders())
            .setIoReactorExceptionCallback(this::logFailure)
            .disableAutomaticRetries()
            .disableRedirectHandling()
            .disableCookieManagement()
            .disableAuthCaching()
            .setThreadFactory(new DefaultThreadFactory("http-handler", true))
            .build();
    client.start();
  }

  /**
   * Returns the encodings to offer, which need only the JDK. By default, HttpClient also offers
   * those of any library that it finds. It would find the zstd-jni inside RocketMQ's client, which
   * is too old for it: each response in zstd would end one of its I/O threads.
   */
  @SuppressWarnings("NonApiType") // HttpClient requires this type.
  private static LinkedHashMap<String, UnaryOperator<AsyncDataConsumer>> decoders() {
    LinkedHashMap<String, UnaryOperator<AsyncDataConsumer>> decoders = new LinkedHashMap<>();
    decoders.put("gzip", InflatingGzipDataConsumer::new);
    decoders.put("x-gzip", InflatingGzipDataConsumer::new);
    decoders.put("deflate", body -> new InflatingAsyncDataConsumer(body, /* nowrapHint= */ null));
    return decoders;
  }

  /** Logs the failure of an I/O thread, which is expected after {@link #close}. */
  private void logFailure(Exception failure) {
    log.atLevel(isClosed ? Level.DEBUG : Level.ERROR)
        .setCause(failure)
        .log("an I/O thread of the HTTP handler has failed: {}", failure.toString());
  }

  /**
   * Sends a request asynchronously, and passes its response or failure to the given {@link
   * Exchange}.
   */
  void send(HttpRequest request, byte[] body, Exchange exchange) {
    request.addHeader("Connection", "close");
    HttpClientContext context = HttpClientContext.create();
    context.setAttribute(EXCHANGE, exchange);
    var _ =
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

  /**
   * Closes the connections and selectors while the I/O threads may still use them. A graceful close
   * would wait up to five seconds for calls that the worker has already given up.
   */
  @Override
  public void close() {
    isClosed = true;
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
