package dev.lanekeeper.benchmark;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** An HTTP endpoint on loopback that responds after a delay and counts its calls. Thread-safe. */
final class SlowEndpoint implements AutoCloseable {
  private static final int ACCEPT_BACKLOG = 1000;

  private final ExecutorService executor = Executors.newCachedThreadPool();
  private final Set<String> eventIds = ConcurrentHashMap.newKeySet();
  private final AtomicInteger activeCalls = new AtomicInteger();
  private final AtomicInteger repeatedCalls = new AtomicInteger();
  private final HttpServer server;
  private volatile Duration delay;

  SlowEndpoint(Duration delay) throws IOException {
    this.delay = delay;
    server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), ACCEPT_BACKLOG);
    server.setExecutor(executor);
    server.createContext("/", this::respond);
    server.start();
  }

  private void respond(HttpExchange exchange) throws IOException {
    activeCalls.incrementAndGet();
    try (exchange) {
      if (!eventIds.add(exchange.getRequestHeaders().getFirst("ce-id"))) {
        repeatedCalls.incrementAndGet();
      }
      exchange.getRequestBody().readAllBytes();
      TimeUnit.MILLISECONDS.sleep(delay.toMillis());
      exchange.sendResponseHeaders(204, -1);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      activeCalls.decrementAndGet();
    }
  }

  void setDelay(Duration delay) {
    this.delay = delay;
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
  }

  int activeCalls() {
    return activeCalls.get();
  }

  int repeatedCalls() {
    return repeatedCalls.get();
  }

  int distinctEvents() {
    return eventIds.size();
  }

  @Override
  public void close() {
    server.stop(0);
    executor.shutdownNow();
  }
}
