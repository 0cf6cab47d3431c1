package dev.lanekeeper.localbroker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class SeveralBrokersIT {
  /** The hashes of these message groups select queues of both brokers. */
  private static final List<String> GROUPS = List.of("a", "b", "c", "d", "e", "f");

  @TempDir Path data;

  @Test
  void bothBrokersServeATopicAndKeepTheirMessages() throws Exception {
    try (BrokerProcess broker = launch(2)) {
      ReadyLine ready = broker.ready();
      for (String messageGroup : GROUPS) {
        new Client(ready).send("ledger", messageGroup, messageGroup);
      }
      assertThat(ListeningSockets.of(ready.pid()))
          .hasSize(6)
          .allSatisfy(address -> assertThat(address).contains("0100007F:"));
      broker.say("stop");
      assertThat(broker.exitStatus()).isZero();
    }
    assertThat(data.resolve("store/consumequeue/ledger")).exists();
    assertThat(data.resolve("store-2/consumequeue/ledger")).exists();

    try (BrokerProcess broker = launch(1)) {
      assertThat(broker.exitStatus()).isEqualTo(64);
      assertThat(broker.errors()).singleElement().asString().contains("created with --brokers 2");
    }
    try (BrokerProcess broker = launch(2)) {
      ReadyLine ready = broker.ready();
      assertThat(broker.ask("lag worker ledger")).isEqualTo("lag worker ledger " + GROUPS.size());
      assertThat(new Client(ready).receive("worker", "ledger", GROUPS.size()))
          .containsExactlyInAnyOrderElementsOf(GROUPS);
    }
  }

  @Test
  void bothBrokersServeOnlyClientsWithCredentials(@TempDir Path folder) throws Exception {
    Path credentials =
        Files.writeString(folder.resolve("credentials"), "accessKey: tester\nsecretKey: secret\n");

    try (BrokerProcess broker = launch(2, "--credentials-file=" + credentials)) {
      ReadyLine ready = broker.ready();
      Client client = Client.signed(ready, "tester", "secret");
      for (String messageGroup : GROUPS) {
        client.send("ledger", messageGroup, messageGroup);
      }

      assertThat(client.receive("worker", "ledger", GROUPS.size()))
          .containsExactlyInAnyOrderElementsOf(GROUPS);
      assertThatThrownBy(() -> new Client(ready).send("ledger", "a", "unsigned"))
          .hasStackTraceContaining("UnauthorizedException");
    }
    assertThat(data.resolve("store/consumequeue/ledger")).exists();
    assertThat(data.resolve("store-2/consumequeue/ledger")).exists();
  }

  private BrokerProcess launch(int brokers, String... options) throws Exception {
    List<String> arguments = new ArrayList<>(List.of(options));
    Collections.addAll(
        arguments,
        "--data=" + data,
        "--port=0",
        "--brokers=" + brokers,
        "--topic=ledger:1",
        "--group=worker");
    return BrokerProcess.launch(arguments.toArray(String[]::new));
  }
}
