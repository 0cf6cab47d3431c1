package dev.lanekeeper.testing;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.producer.Producer;

/** An application that sends events with the manual's example code. Not thread-safe. */
public final class ShopProducer implements AutoCloseable {
  private static final String SOURCE =
      """
      import dev.lanekeeper.api.MessageAttributes;
      import dev.lanekeeper.testing.ShopEvent;
      import org.apache.rocketmq.client.apis.ClientServiceProvider;
      import org.apache.rocketmq.client.apis.producer.Producer;

      public final class %s {
        public static void send(ClientServiceProvider client, Producer producer, ShopEvent event)
            throws Exception {
          %s
        }
      }
      """;

  private final ClientServiceProvider client = ClientServiceProvider.loadService();
  private final Producer producer;
  private final URLClassLoader examples;

  /**
   * Compiles the examples and connects to the broker.
   *
   * @param statements the sending code: first for the plain client, then for the API
   */
  public ShopProducer(Path folder, TestBroker broker, List<String> statements)
      throws IOException, ClientException {
    Path jar =
        new HandlerJar(folder)
            .source("Plain", SOURCE.formatted("Plain", statements.get(0)))
            .source("WithApi", SOURCE.formatted("WithApi", statements.get(1)))
            .build("producer.jar");
    this.examples = new URLClassLoader(new URL[] {jar.toUri().toURL()});
    this.producer =
        client
            .newProducerBuilder()
            .setClientConfiguration(WireSender.configuration(broker))
            .setTopics("shop")
            .build();
  }

  public void sendPlain(ShopEvent event) throws ReflectiveOperationException {
    send("Plain", event);
  }

  public void sendWithApi(ShopEvent event) throws ReflectiveOperationException {
    send("WithApi", event);
  }

  private void send(String example, ShopEvent event) throws ReflectiveOperationException {
    examples
        .loadClass(example)
        .getMethod("send", ClientServiceProvider.class, Producer.class, ShopEvent.class)
        .invoke(null, client, producer, event);
  }

  @Override
  public void close() throws IOException {
    producer.close();
    examples.close();
  }
}
