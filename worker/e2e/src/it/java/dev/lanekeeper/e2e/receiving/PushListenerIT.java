package dev.lanekeeper.e2e.receiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ManualPage;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.consumer.ConsumeResult;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.PushConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Follows worker/docs/push-listener.md. It waits minutes for the old listener's message. */
@ExtendWith(BrokerExtension.class)
@Tag("long")
class PushListenerIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String NAME = "push-listener";

  @Test
  void workerContinuesWithTheMessageThatTheListenerWasRetrying(
      TestBroker broker, @TempDir Path folder) throws Exception {
    broker.createTopic(NAME, 1);
    broker.createGroup(NAME, true);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    database.execute("create table visit (number serial, customer text, body text)");
    List<String> seen = new CopyOnWriteArrayList<>();
    try (Sender sender = new Sender(broker.endpoints(), NAME)) {
      List.of("done", "failing", "next").forEach(body -> sender.sendPlain("c-7", body, body));
    }
    PushConsumer old =
        ClientServiceProvider.loadService()
            .newPushConsumerBuilder()
            .setClientConfiguration(
                ClientConfiguration.newBuilder()
                    .setEndpoints(broker.endpoints())
                    .enableSsl(false)
                    .setRequestTimeout(Duration.ofSeconds(20))
                    .build())
            .setConsumerGroup(NAME)
            .setSubscriptionExpressions(Map.of(NAME, FilterExpression.SUB_ALL))
            .setMessageListener(view -> {
              seen.addAll(view.getKeys());
              return view.getKeys().contains("failing")
                  ? ConsumeResult.FAILURE
                  : ConsumeResult.SUCCESS;
            })
            .build();
    try (old) {
      await().atMost(TIMEOUT).until(() -> seen.contains("failing"));
    }

    Path handler =
        Files.writeString(
            folder.resolve("Visits.java"),
            new ManualPage("worker/docs/push-listener.md").examples("java").get(0));
    try (RunningProgram worker =
        new Programs(folder, broker, NAME, NAME)
            .worker(
                database,
                "--handler=" + handler,
                "--dedup-key=message-id",
                "--start-from=current")) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(database.query("select body from visit order by number"))
                  .as(worker::stderr)
                  .containsExactly("failing", "next"));
    }
  }
}
