package dev.lanekeeper.worker.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.zip.CRC32;

/**
 * The console's style sheet and scripts. Each URL contains a checksum of the content, so browsers
 * can cache the files indefinitely. Immutable and thread-safe.
 */
final class Assets {
  private static final String HTMX = "/META-INF/resources/webjars/htmx.org/2.0.11/dist/htmx.min.js";

  private final Map<String, Asset> assets =
      Map.of(
          "console.css", Asset.load("console.css", "text/css; charset=utf-8"),
          "console.js", Asset.load("console.js", "text/javascript; charset=utf-8"),
          "htmx.js", Asset.load(HTMX, "text/javascript; charset=utf-8"));

  private record Asset(String content, String type, String version) {
    static Asset load(String resource, String type) {
      try (InputStream stream = Assets.class.getResourceAsStream(resource)) {
        if (stream == null) {
          throw new IllegalStateException("the program is incomplete: it lacks " + resource);
        }
        byte[] bytes = stream.readAllBytes();
        CRC32 checksum = new CRC32();
        checksum.update(bytes);
        return new Asset(new String(bytes, UTF_8), type, Long.toHexString(checksum.getValue()));
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }
  }

  /** Returns the relative URL of an asset. */
  String url(String name) {
    Asset asset = assets.get(name);
    if (asset == null) {
      throw new IllegalArgumentException(name);
    }
    return "assets-" + asset.version() + "-" + name;
  }

  /** Serves an asset at its {@link #url}. */
  void serve(Context request) {
    String file = request.pathParam("file");
    Asset asset = assets.get(file.substring(file.indexOf('-') + 1));
    if (asset == null) {
      throw new NotFoundResponse("no such file");
    }
    request
        .header("Cache-Control", "public, max-age=31536000, immutable")
        .contentType(asset.type())
        .result(asset.content());
  }
}
