package dev.lanekeeper.worker.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.stream.Collectors;

/** Sends forms as a browser does, and keeps the cookie of its session. */
public final class FormClient {
  private final HttpClient client =
      HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
  private final String url;

  /** Creates a client for the console at the given URL. */
  public FormClient(String url) {
    this.url = url;
  }

  /** Returns the console's own origin. */
  String origin() {
    return url.replaceFirst("/$", "");
  }

  public HttpResponse<String> signIn(String token) throws IOException, InterruptedException {
    return send("sign-in", Map.of("name", "grace", "token", token));
  }

  /** Returns the body of a page. */
  public String get(String path) throws IOException, InterruptedException {
    return request(path).body();
  }

  /**
   * Requests a page.
   *
   * @param headers alternating names and values
   */
  HttpResponse<String> request(String path, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url).resolve(path));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  /** Posts a form with the console's own origin. */
  public HttpResponse<String> send(String path, Map<String, String> form)
      throws IOException, InterruptedException {
    return send(path, form, origin());
  }

  /**
   * Posts a form.
   *
   * @param origin the Origin header, or empty to omit it
   * @param headers alternating names and values
   */
  public HttpResponse<String> send(
      String path, Map<String, String> form, String origin, String... headers)
      throws IOException, InterruptedException {
    String body =
        form.entrySet().stream()
            .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
            .collect(Collectors.joining("&"));
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url).resolve(path))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(body));
    if (!origin.isEmpty()) {
      request.header("Origin", origin);
    }
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }
}
