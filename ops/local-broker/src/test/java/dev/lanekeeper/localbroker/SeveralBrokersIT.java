package dev.lanekeeper.localbroker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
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

  private BrokerProcess launch(int brokers) throws Exception {
    return BrokerProcess.launch(
        "--data=" + data, "--port=0", "--brokers=" + brokers, "--topic=ledger:1", "--group=worker");
  }
}
