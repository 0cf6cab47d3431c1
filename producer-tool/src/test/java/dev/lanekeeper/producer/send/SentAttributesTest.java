package dev.lanekeeper.producer.send;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.common.send.RocketMqSender;
import dev.lanekeeper.common.tracing.MessageSpans;
import dev.lanekeeper.producer.LedgerFiles;
import io.cloudevents.CloudEvent;
import io.cloudevents.SpecVersion;
import io.cloudevents.core.data.BytesCloudEventData;
import io.cloudevents.core.message.impl.BaseGenericBinaryMessageReaderImpl;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.message.Message;
import org.apache.rocketmq.client.apis.producer.Producer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The properties that a message has when it is handed to the RocketMQ client. */
class SentAttributesTest {
  private static final String LAST = "delete,A 1,,4,,,2026-11-30T08:00:00.5+01:00,,true\n";

  @TempDir private Path folder = Path.of("");
  private final CompletableFuture<Message> sent = new CompletableFuture<>();

  @BeforeEach
  void send() throws IOException {
    Path file = LedgerFiles.write(folder, "l.csv", LedgerFiles.HEADER + LAST);
    EventMessage message = LedgerFiles.messages(file).get(0);
    InvocationHandler keepingTheMessage =
        (_, _, arguments) -> {
          sent.complete((Message) arguments[0]);
          return new CompletableFuture<>();
        };
    Producer producer =
        (Producer)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Producer.class}, keepingTheMessage);

    var _ =
        new RocketMqSender(
                ClientServiceProvider.loadService(), producer, "ledger", MessageSpans.OFF)
            .send(message);
  }

  @Test
  void attributesArePrefixedAndExtensionsAreSentWithAndWithoutThePrefix() {
    assertThat(sent.join().getProperties())
        .containsExactlyInAnyOrderEntriesOf(
            Map.ofEntries(
                Map.entry("CE_specversion", "1.0"),
                Map.entry("CE_id", "4"),
                Map.entry("CE_source", "/ledger/orders/A%201"),
                Map.entry("CE_type", "ledger.order.deleted.v1"),
                Map.entry("CE_subject", "A 1"),
                Map.entry("CE_time", "2026-11-30T08:00:00.5+01:00"),
                Map.entry("CE_contenttype", "application/json"),
                Map.entry("partitionkey", "A 1"),
                Map.entry("CE_partitionkey", "A 1"),
                Map.entry("sequence", "4"),
                Map.entry("CE_sequence", "4"),
                Map.entry("lastinsequence", "true"),
                Map.entry("CE_lastinsequence", "true")));
  }

  /** The SDKs take the properties with the prefix, and nothing else. */
  @Test
  void cloudEventsSdkReadsEveryAttributeAndExtension() {
    CloudEvent event = new SdkReader(sent.join()).toEvent();

    assertThat(event.getId()).isEqualTo("4");
    assertThat(event.getSource()).hasToString("/ledger/orders/A%201");
    assertThat(event.getType()).isEqualTo("ledger.order.deleted.v1");
    assertThat(event.getSubject()).isEqualTo("A 1");
    assertThat(event.getTime()).isEqualTo(OffsetDateTime.parse("2026-11-30T08:00:00.5+01:00"));
    assertThat(event.getDataContentType()).isEqualTo("application/json");
    assertThat(event.getExtensionNames())
        .containsExactlyInAnyOrder("partitionkey", "sequence", "lastinsequence");
    assertThat(event.getExtension("sequence")).isEqualTo("4");
    assertThat(event.getData()).isNotNull();
    assertThat(new String(event.getData().toBytes(), UTF_8)).contains("\"order_id\":\"A 1\"");
  }

  /** Reads a message by the rules of the SDK's binding for RocketMQ. */
  private static final class SdkReader extends BaseGenericBinaryMessageReaderImpl<String, String> {
    private static final String PREFIX = "CE_";

    private final Map<String, String> properties;

    SdkReader(Message message) {
      super(SpecVersion.V1, BytesCloudEventData.wrap(bytes(message.getBody())));
      properties = message.getProperties();
    }

    private static byte[] bytes(ByteBuffer body) {
      byte[] bytes = new byte[body.remaining()];
      body.get(bytes);
      return bytes;
    }

    @Override
    protected boolean isContentTypeHeader(String name) {
      return name.equals("CE_contenttype");
    }

    @Override
    protected boolean isCloudEventsHeader(String name) {
      return name.startsWith(PREFIX);
    }

    @Override
    protected String toCloudEventsKey(String name) {
      return name.substring(PREFIX.length());
    }

    @Override
    protected void forEachHeader(BiConsumer<String, String> receiver) {
      properties.forEach(receiver);
    }

    @Override
    protected String toCloudEventsValue(String value) {
      return value;
    }
  }
}
