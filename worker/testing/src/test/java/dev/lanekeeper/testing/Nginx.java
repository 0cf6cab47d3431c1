package dev.lanekeeper.testing;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A reverse proxy on the loopback address. The test is skipped if nginx is not installed. */
public final class Nginx implements AutoCloseable {
  private static final Path PROGRAM = Path.of("/usr/sbin/nginx");

  private final int port = Tool.freePort();
  private final Path folder;
  private @Nullable Process process;

  /** Chooses the address, so that the server behind the proxy can know it before the start. */
  public Nginx(Path folder) {
    TestOptions.require(Files.exists(PROGRAM), "the package nginx");
    this.folder = folder;
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + port + "/");
  }

  /** Starts the proxy with the given directives in its {@code server} block. */
  public void start(String directives) throws IOException {
    Path settings = folder.resolve("nginx.conf");
    Files.writeString(
        settings,
        """
        daemon off;
        master_process off;
        pid nginx.pid;
        events {}
        http {
          access_log off;
          client_body_temp_path body;
          proxy_temp_path proxy;
          fastcgi_temp_path fastcgi;
          scgi_temp_path scgi;
          uwsgi_temp_path uwsgi;
          server {
            listen 127.0.0.1:%d;
            %s
          }
        }
        """
            .formatted(port, directives));
    Path log = folder.resolve("nginx.log");
    Process started =
        new ProcessBuilder(
                PROGRAM.toString(), "-e", "stderr", "-p", folder + "/", "-c", settings.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Reaper.add(started);
    process = started;
    await().atMost(Duration.ofSeconds(30)).until(() -> !started.isAlive() || isListening());
    if (!started.isAlive()) {
      throw new IOException("nginx has ended: " + Files.readString(log));
    }
  }

  private boolean isListening() {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException refused) {
      return false;
    }
  }

  @Override
  public void close() {
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }
}
