package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A real HTTP server that deduplicates requests by idempotency key, and can be scripted to
 * misbehave. Thread-safe.
 */
public final class Endpoint implements AutoCloseable {
  private static final String KEY = "Idempotency-Key";

  /** Responds to one request. */
  public interface Behaviour {
    void answer(Endpoint endpoint, HttpExchange exchange) throws IOException;
  }

  /** A received request. */
  public record Request(URI uri, Headers headers, String body) {}

  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Queue<Behaviour> next = new ConcurrentLinkedQueue<>();
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private final List<String> effects = new CopyOnWriteArrayList<>();
  private final AtomicInteger stalled = new AtomicInteger();
  private final AtomicInteger waiting = new AtomicInteger();
  private final AtomicInteger lookups = new AtomicInteger();
  private final CountDownLatch released = new CountDownLatch(1);
  private final Map<String, String> record = new ConcurrentHashMap<>();

  public Endpoint() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    server.setExecutor(threads);
    server.createContext("/", this::answer);
    server.start();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      if (exchange.getRequestMethod().equals("GET")) {
        respondToLookup(exchange);
        return;
      }
      requests.add(new Request(exchange.getRequestURI(), exchange.getRequestHeaders(), body));
      if (shouldStall(exchange)) {
        applyEffect(exchange);
        stalled.incrementAndGet();
        awaitClose();
        return;
      }
      if (exchange.getRequestURI().getPath().equals("/wait") && waiting.getAndIncrement() == 0) {
        applyEffect(exchange);
        waitFor(released);
      }
      Behaviour behaviour = next.poll();
      (behaviour == null ? status(200) : behaviour).answer(this, exchange);
    }
  }

  /**
   * Returns whether the path is {@code /stall}, or {@code /stall/N} for a request with sequence N.
   */
  private static boolean shouldStall(HttpExchange exchange) {
    String path = exchange.getRequestURI().getPath();
    String sequence = exchange.getRequestHeaders().getFirst("ce-sequence");
    return path.equals("/stall") || path.equals("/stall/" + sequence);
  }

  /** Responds with 200 and the original result if the key is recorded, otherwise with 404. */
  private void respondToLookup(HttpExchange exchange) throws IOException {
    lookups.incrementAndGet();
    String known = record.get(exchange.getRequestHeaders().getFirst(KEY));
    byte[] body = (known == null ? "no" : known).getBytes(UTF_8);
    exchange.sendResponseHeaders(known == null ? 404 : 200, body.length);
    exchange.getResponseBody().write(body);
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/hook?to=here");
  }

  /** Scripts the responses to the next requests, in order. Later requests get 200. */
  public void answers(Behaviour... behaviours) {
    next.addAll(List.of(behaviours));
  }

  /** Returns the number of requests to {@code /stall} that took effect but got no response. */
  public int stalled() {
    return stalled.get();
  }

  /** Returns the number of requests to {@code /wait}. The first blocks until {@link #release}. */
  public int waiting() {
    return waiting.get();
  }

  /** Responds to the first request to {@code /wait}, which has already taken effect. */
  public void release() {
    released.countDown();
  }

  /** Returns the number of key lookups. */
  public int lookups() {
    return lookups.get();
  }

  /** Returns the requests received so far, excluding key lookups. */
  public List<Request> requests() {
    return requests;
  }

  /** Returns the keys that took effect, each once regardless of repeated requests. */
  public List<String> effects() {
    return effects;
  }

  /** Applies the effect of a request unless its key is recorded, and returns the result. */
  private String applyEffect(HttpExchange exchange) {
    String key = exchange.getRequestHeaders().getFirst(KEY);
    return record.computeIfAbsent(
        key,
        _ -> {
          effects.add(key);
          return "effect " + effects.size();
        });
  }

  /** Responds with the status, and applies the effect if the status is 2xx. */
  public static Behaviour status(int status, String... headers) {
    return (endpoint, exchange) -> {
      byte[] body = (status / 100 == 2 ? endpoint.applyEffect(exchange) : "no").getBytes(UTF_8);
      for (int i = 0; i < headers.length; i += 2) {
        exchange.getResponseHeaders().add(headers[i], headers[i + 1]);
      }
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    };
  }

  /** Responds with the status and the text, without an effect. */
  public static Behaviour text(int status, String text) {
    return (_, exchange) -> {
      byte[] body = text.getBytes(UTF_8);
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    };
  }

  /** Applies the effect and drops the connection without a response. */
  public static Behaviour actAndDrop() {
    return (endpoint, exchange) -> endpoint.applyEffect(exchange);
  }

  /** Simulates an intermediary that delivers the request twice. */
  public static Behaviour actTwice() {
    return (endpoint, exchange) -> {
      endpoint.applyEffect(exchange);
      status(200).answer(endpoint, exchange);
    };
  }

  /** Applies the effect and never responds. */
  public static Behaviour actAndStall() {
    return (endpoint, exchange) -> {
      endpoint.applyEffect(exchange);
      endpoint.awaitClose();
    };
  }

  /** Applies the effect and responds with 201, but stalls or disconnects in mid-body. */
  public static Behaviour stopInTheBody(boolean drop) {
    return (endpoint, exchange) -> {
      endpoint.applyEffect(exchange);
      exchange.sendResponseHeaders(201, 1000);
      exchange.getResponseBody().write("half an".getBytes(UTF_8));
      exchange.getResponseBody().flush();
      if (!drop) {
        endpoint.awaitClose();
      }
    };
  }

  private void awaitClose() {
    waitFor(closing);
  }

  private static void waitFor(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closing.countDown();
    released.countDown();
    server.stop(0);
    threads.shutdownNow();
  }
}
