package dev.lanekeeper.engine.internal.runtime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.engine.Lanekeeper;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Builds an engine with a future RocketMQ client, which is made by changing today's. */
class OtherClientVersionIT {
  private static final String CONSUMER = "org/apache/rocketmq/client/java/impl/consumer/";

  private final Path changes;

  OtherClientVersionIT(@TempDir Path changes) throws IOException {
    this.changes = changes;
    Files.writeString(changes.resolve("rocketmq.metadata.properties"), "rocketmq.version=5.9.0");
  }

  /** Runs in the class loader that has the changed client. */
  public static final class Application {
    private Application() {}

    public static void build() {
      Lanekeeper.builder(new JdbcDataSource())
          .broker(ClientConfiguration.newBuilder().setEndpoints("proxy.invalid:8081").build())
          .consumer("shop", "points", consumer -> consumer.handler((_, _) -> Optional.empty()))
          .build()
          .close();
    }
  }

  @Test
  void clientWithTheSameMethodsIsAccepted() {
    assertThatCode(this::buildEngine).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({"ConsumerImpl, receiveMessage", "PushSubscriptionSettings, isFifo"})
  void clientWithARenamedMethodIsRefused(String type, String method) throws IOException {
    rename(CONSUMER + type + ".class", method);

    assertThatThrownBy(this::buildEngine)
        .cause()
        .hasMessageContainingAll("5.9.0", method, "declare version 5.2.2");
  }

  /** Gives a method another name of the same length, which keeps the class file valid. */
  private void rename(String classFile, String method) throws IOException {
    Files.createDirectories(changes.resolve(CONSUMER));
    try (InputStream original = requireNonNull(getClass().getResourceAsStream("/" + classFile))) {
      String bytes = new String(original.readAllBytes(), ISO_8859_1);
      Files.writeString(
          changes.resolve(classFile), bytes.replace(method, "x" + method.substring(1)), ISO_8859_1);
    }
  }

  private void buildEngine() throws IOException, ReflectiveOperationException {
    List<URL> path = new ArrayList<>(List.of(changes.toUri().toURL()));
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      path.add(Path.of(entry).toUri().toURL());
    }
    ClassLoader own = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader loader =
        new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Thread.currentThread().setContextClassLoader(loader);
      loader.loadClass(Application.class.getName()).getMethod("build").invoke(null);
    } finally {
      Thread.currentThread().setContextClassLoader(own);
    }
  }
}
