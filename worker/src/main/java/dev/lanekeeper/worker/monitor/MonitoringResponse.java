package dev.lanekeeper.worker.monitor;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;

/** An HTTP response of the monitoring endpoints. Immutable. */
record MonitoringResponse(int status, String type, String body) {
  private static final String METRICS = "text/plain; version=0.0.4; charset=utf-8";
  private static final String JSON = "application/json; charset=utf-8";

  static MonitoringResponse metrics(String scrape) {
    return new MonitoringResponse(200, METRICS, scrape);
  }

  static MonitoringResponse json(String body) {
    return new MonitoringResponse(200, JSON, body);
  }

  /** Returns a probe's response: status 200 or 503, with the details as JSON. */
  static MonitoringResponse probe(boolean passes, String detail) {
    return new MonitoringResponse(passes ? 200 : 503, JSON, detail);
  }

  static MonitoringResponse plain(int status, String text) {
    return new MonitoringResponse(status, "text/plain; charset=utf-8", text + "\n");
  }

  void send(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] bytes = body.getBytes(UTF_8);
      boolean head = exchange.getRequestMethod().equals("HEAD");
      exchange.getResponseHeaders().set("Content-Type", type);
      exchange.getResponseHeaders().set("Cache-Control", "no-store");
      exchange.sendResponseHeaders(status, head ? -1 : bytes.length);
      if (!head) {
        exchange.getResponseBody().write(bytes);
      }
    }
  }
}
