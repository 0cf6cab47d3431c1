package dev.lanekeeper.worker.config;

import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.engine.internal.restore.OnLostCommits;
import dev.lanekeeper.engine.internal.settings.Mode;
import dev.lanekeeper.program.broker.EndpointsConverter;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A picocli mixin with the receive options. Not modified after parsing. */
@SuppressWarnings("UnusedVariable") // OptionValues reads the options by reflection.
@InSection(Section.CONSUMER_GROUP)
public final class ReceiveOptions {

  @Option(
      names = "--topic",
      paramLabel = "NAME",
      defaultValue = "ledger",
      description = "The FIFO or NORMAL topic to receive messages from. Default: ${DEFAULT-VALUE}.")
  private String topic = "ledger";

  @Option(
      names = "--group",
      paramLabel = "NAME",
      defaultValue = "ledger-worker",
      description =
          "The consumer group. It must be configured for ordered delivery. Default: ${DEFAULT-VALUE}.")
  private String group = "ledger-worker";

  @Option(
      names = "--concurrency",
      paramLabel = "N",
      defaultValue = "16",
      description =
          "How many message groups to process at the same time. Increase it for handlers that wait for other services. With the embedded H2, only one transaction runs at a time. Default: ${DEFAULT-VALUE}.")
  private int concurrency = 16;

  @Mixin private LaneOptions lanes = new LaneOptions();

  @Option(
      names = "--mode",
      paramLabel = "MODE",
      defaultValue = "simple",
      description =
          "How to receive messages: simple or push. In push mode, the proxy extends the reservation of messages. After a crash, other workers then wait longer for them. Default: ${DEFAULT-VALUE}.")
  private Mode mode = Mode.SIMPLE;

  @Option(
      names = "--invisible-time",
      paramLabel = "DURATION",
      defaultValue = "30s",
      description =
          "How long the broker reserves a message for this worker, from 10s to 12h. The worker extends the time while it processes the message. After a crash, other workers wait until the time is over. Default: ${DEFAULT-VALUE}.")
  private Duration invisibleTime = Duration.ofSeconds(30);

  @Option(
      names = "--receive-batch",
      paramLabel = "N",
      description =
          "How many messages to receive at once in simple mode, from 1 to 32. Use 1 for messages of several megabytes, because the worker keeps a batch of each queue in memory. Default: 1 to 32, as many as the worker can soon process.")
  private @Nullable Integer batch;

  @Option(
      names = "--admin-endpoint",
      paramLabel = "HOST:PORT",
      converter = EndpointsConverter.Hosts.class,
      description =
          "The address of a RocketMQ NameServer, or several as HOST:PORT;HOST:PORT. With it, the worker reports the backlog, and queues without an acknowledgement for longer than --invisible-time and 3 minutes. A new consumer group then starts at the first message, not near the end of the topic. Requests are signed with the credentials for the proxy, and use no TLS.")
  private @Nullable Endpoints adminEndpoint;

  @Option(
      names = "--on-lost-commits",
      paramLabel = "RECOVERY",
      defaultValue = "pause",
      description =
          "What to do if the database has lost commits in a restore or a failover: pause or rewind. With pause, the consumer group waits for an operator. With rewind, the workers receive the lost messages again and continue; this needs --admin-endpoint. Default: ${DEFAULT-VALUE}.")
  private OnLostCommits onLostCommits = OnLostCommits.PAUSE;

  @Option(
      names = "--tags",
      paramLabel = "TAGS",
      description =
          "The tags that the broker delivers, separated by commas. Other messages leave gaps in consecutive sequences, so use --ignore-types for those. Default: all tags.")
  @InSection(Section.RARE)
  private @Nullable String tags;

  @Option(
      names = "--receive-loops",
      paramLabel = "N",
      description =
          "The most receive loops to run in simple mode. A worker runs at most one loop per queue. Default: the value of --concurrency, at most 32.")
  @InSection(Section.RARE)
  private @Nullable Integer loops;

  @Option(
      names = "--watchdog",
      paramLabel = "DURATION",
      defaultValue = "45s",
      description =
          "How long push mode may go without a completed receive. After this time, --until-idle assumes that the connection is lost. The minimum is 25s. The RocketMQ client reconnects by itself. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private Duration watchdog = Duration.ofSeconds(45);

  public String topic() {
    return topic;
  }

  public String group() {
    return group;
  }
}
