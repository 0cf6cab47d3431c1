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

  /**
   * @param url of the console
   */
  public FormClient(String url) {
    this.url = url;
  }

  /** The site that the console's own forms come from. */
  String origin() {
    return url.replaceFirst("/$", "");
  }

  public HttpResponse<String> signIn(String token) throws IOException, InterruptedException {
    return send("sign-in", Map.of("name", "grace", "token", token));
  }

  /** The body of a page. */
  public String get(String path) throws IOException, InterruptedException {
    URI page = URI.create(url).resolve(path);
    return client
        .send(HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }

  /** Sends a form of the console itself. */
  public HttpResponse<String> send(String path, Map<String, String> form)
      throws IOException, InterruptedException {
    return send(path, form, origin());
  }

  /**
   * Sends a form.
   *
   * @param origin the site that it comes from; empty if the browser does not say
   * @param headers names and values in turn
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
