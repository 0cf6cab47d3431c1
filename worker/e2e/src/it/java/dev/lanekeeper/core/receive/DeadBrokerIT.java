package dev.lanekeeper.core.receive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.program.Program;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.FaultProxy.Fault;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.worker.cli.WorkerCommand;
import dev.lanekeeper.worker.handler.ledger.LedgerHandler;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a responsive proxy whose broker is unreachable. Uses a dedicated broker, because a proxy
 * sends the first acknowledgement after an address change to the broker's old address.
 */
class DeadBrokerIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir Path folder = Path.of("");

  @Test
  void unreachableBrokerBehindALiveProxyIsAnOutageInBothModes() throws Exception {
    try (LocalTestBroker broker = LocalTestBroker.start();
        ReceiverFixture simple = new ReceiverFixture(broker, "dead-broker");
        ReceiverFixture push = new ReceiverFixture(broker, "dead-broker-push");
        Sender toSimple = new Sender(broker.endpoints(), "dead-broker");
        Sender toPush = new Sender(broker.endpoints(), "dead-broker-push");
        FaultProxy faultProxy = broker.insertFaultProxy()) {
      Receiver simpleReceiver = simple.simple();
      Receiver pushReceiver = push.push();
      simpleReceiver.start();
      pushReceiver.start();
      toSimple.send("A", 1, "test.v1", "{}");
      toPush.send("A", 1, "test.v1", "{}");
      awaitApplied(1, simple, push);
      await().atMost(TIMEOUT).until(faultProxy::isInUse);

      faultProxy.set(Fault.REFUSING);
      await().atMost(TIMEOUT).until(() -> simple.isOutageOpen() && push.isOutageOpen());
      // The outage is invisible over gRPC, because the proxy serves the topic from its caches.
      assertThat(doctor(broker))
          .contains("not known: broker local-broker at 127.0.0.1:" + faultProxy.port());
      simple.awaitFailures(1);
      push.awaitFailures(1);
      faultProxy.set(Fault.NONE);
      toSimple.send("A", 2, "test.v1", "{}");
      toPush.send("A", 2, "test.v1", "{}");
      awaitApplied(2, simple, push);

      await().atMost(TIMEOUT).until(() -> !simple.isOutageOpen() && !push.isOutageOpen());
      assertThat(simple.fatal()).isEmpty();
      simple.close(simpleReceiver);
      push.close(pushReceiver);
    }
  }

  private static void awaitApplied(int messages, ReceiverFixture... fixtures) {
    for (ReceiverFixture fixture : fixtures) {
      await().atMost(TIMEOUT).until(() -> fixture.processing().effects("A").size() == messages);
    }
  }

  private String doctor(LocalTestBroker broker) {
    StringWriter printed = new StringWriter();
    new Program(Map.of(), new PrintWriter(printed), new PrintWriter(printed))
        .run(
            WorkerCommand.commandLine(new LedgerHandler()),
            "doctor",
            "--handler=ledger",
            "--endpoints",
            broker.endpoints(),
            "--name-server",
            broker.nameServer(),
            "--topic",
            "dead-broker",
            "--group",
            "dead-broker",
            "--db",
            "jdbc:h2:file:" + folder.resolve("worker"));
    return printed.toString();
  }
}
