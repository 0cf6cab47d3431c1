package dev.lanekeeper.core.receive;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.common.jdbc.SessionMark;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.common.tracing.MessageSpans;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.admin.TopicRoute;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.consumer.ConsumerDefinition;
import dev.lanekeeper.core.consumer.ReceiverFactory;
import dev.lanekeeper.core.consumer.Transport;
import dev.lanekeeper.core.consumer.WorkerRuntime;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.shared.Host;
import dev.lanekeeper.core.shared.SharedPool;
import dev.lanekeeper.core.shared.SharedRuntime;
import dev.lanekeeper.program.database.Database;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;

/** Creates workers without any feature, which receive from a {@link ScriptedConsumer}. */
public final class ScriptedWorkers {
  public static final String CONSUMER_GROUP = "ledger";

  private ScriptedWorkers() {}

  /** Returns a worker that is not started. */
  public static WorkerRuntime create(
      Database database,
      SharedRuntime shared,
      ScriptedConsumer broker,
      ConsumerSettings settings,
      MessageHandler handler,
      Consumer<Throwable> onFatal) {
    var nowhere =
        BrokerConnection.of(ClientConfiguration.newBuilder().setEndpoints("127.0.0.1:1").build());
    var consumer =
        new ConsumerDefinition(
            "test",
            CONSUMER_GROUP,
            Map.of("test", FilterExpression.SUB_ALL),
            Tags.empty(),
            handler,
            List.of("booking"),
            settings,
            new ScriptedTransport(broker),
            Optional.of(nowhere),
            1,
            Spelling.COMMAND_LINE);
    return new WorkerRuntime(
        consumer,
        CONSUMER_GROUP,
        database,
        database.jdbi(),
        new TestHost(database),
        new SharedPool(List.of(settings)),
        shared,
        new SimpleMeterRegistry(),
        MessageSpans.OFF,
        /* features= */ List.of(),
        onFatal);
  }

  private record ScriptedTransport(ScriptedConsumer client) implements Transport {
    @Override
    public String label() {
      return Mode.SIMPLE.label();
    }

    @Override
    public Optional<ProbeResult<TopicRoute>> route(BrokerConnection connection, String topic) {
      return Optional.empty();
    }

    @Override
    public Receiver receiver(ReceiverFactory receivers) {
      return receivers.simple(_ -> client.connection(() -> 1), ReceiveBudget.unlimited());
    }
  }

  private record TestHost(SqlDatabase tables) implements Host {
    @Override
    public SqlDatabase database(ConsumerSettings settings, SessionMark mark) {
      return tables;
    }

    @Override
    public String databaseFlags() {
      return "";
    }

    @Override
    public boolean isDedicated() {
      return false;
    }
  }
}
