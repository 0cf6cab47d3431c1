package dev.lanekeeper.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.program.broker.BrokerOptions;
import dev.lanekeeper.program.settings.DurationConverter;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionTimeoutException;
import picocli.CommandLine;

/** A topic that one worker in each mode consumes. Closing it fails if a guarantee was broken. */
final class Deployment implements AutoCloseable {
  private static final int GROUPS = 24;
  private static final Duration SEND_INTERVAL = Duration.ofSeconds(2);

  final ClusterWorker simple;
  final ClusterWorker push;
  final ClusterWorker pull;
  private final StockCluster cluster;
  private final String topic;
  private final Results results;
  private final Map<String, String> environment;
  private final List<String> violations = new ArrayList<>();

  /** The steps of an incident. */
  interface Steps {
    void run(Load load) throws Exception;
  }

  /**
   * Creates the consumer groups and the databases.
   *
   * @param environment the variables with the credentials, if any
   */
  Deployment(StockCluster cluster, String topic, Results results, Map<String, String> environment)
      throws IOException {
    this.cluster = cluster;
    this.topic = topic;
    this.results = results;
    this.environment = environment;
    this.simple = new ClusterWorker(cluster, topic, "simple", environment);
    this.push = new ClusterWorker(cluster, topic, "push", environment);
    this.pull = new ClusterWorker(cluster, topic, "pull", environment);
    createGroups();
  }

  List<ClusterWorker> workers() {
    return List.of(simple, push, pull);
  }

  void createGroups() {
    workers()
        .forEach(worker ->
            cluster.admin(
                "updateSubGroup -c DefaultCluster -o true -r 10000 -g "
                    + topic
                    + "-"
                    + worker.mode));
  }

  void createTopic(StockCluster.Node... brokers) {
    for (StockCluster.Node broker : brokers) {
      cluster.admin(
          "updateTopic -r 8 -w 8 -a +message.type=FIFO -t " + topic + " -b " + broker.address());
    }
  }

  /**
   * Starts the workers. The one in push mode has no NameServer, so that both set-ups are tested.
   */
  void start() {
    simple.start(ClusterWorker.ADMIN);
    push.start();
    pull.start(ClusterWorker.ADMIN);
  }

  void operate(String... command) throws InterruptedException {
    for (ClusterWorker worker : workers()) {
      worker.operate(command);
    }
  }

  void awaitMissingBrokers(int count) {
    workers()
        .forEach(
            worker -> worker.awaitMetric("lanekeeper_brokers_missing", value -> value == count));
  }

  Load load(List<Load.Group> groups, Duration interval) {
    BrokerOptions broker = new BrokerOptions();
    new CommandLine(broker)
        .registerConverter(Duration.class, new DurationConverter())
        .setCaseInsensitiveEnumValuesAllowed(true)
        .parseArgs("--endpoints=" + cluster.endpoints(), "--client-log-level=off");
    return new Load(broker.clientConfiguration(environment), topic, groups, interval);
  }

  /** Runs an incident under load, waits for the workers, and records the results. */
  void incident(String name, Steps steps) throws Exception {
    List<Load.Group> groups =
        IntStream.range(0, GROUPS)
            .mapToObj(i -> new Load.Group(name.replaceAll("\\W+", "-") + "-" + i, i % 2 == 0))
            .toList();
    Load load = load(groups, SEND_INTERVAL);
    try (load) {
      load.awaitRounds(3);
      steps.run(load);
      load.awaitRounds(5);
    }
    for (ClusterWorker worker : workers()) {
      awaitApplied(worker, load, groups);
      for (boolean hasSequences : List.of(true, false)) {
        List<Tally> tallies =
            groups.stream()
                .filter(group -> group.hasSequences() == hasSequences)
                .map(group -> Tally.of(load, worker, group))
                .toList();
        tallies.stream()
            .filter(tally -> !tally.keepsGuarantees(hasSequences))
            .forEach(tally -> violations.add(name + ", " + worker.mode + ": " + tally));
        results.addIncident(
            name, worker.mode, hasSequences, tallies.stream().reduce(Tally::plus).orElseThrow());
      }
    }
  }

  void awaitApplied(ClusterWorker worker, Load load, List<Load.Group> groups) {
    try {
      await()
          .atMost(StockCluster.TIMEOUT)
          .pollInterval(Duration.ofSeconds(1))
          .until(() ->
              groups.stream()
                  .allMatch(group -> Set.copyOf(worker.applied(group)).size() >= load.sent(group)));
    } catch (ConditionTimeoutException incomplete) {
      violations.add("messages are missing:\n" + worker.process().stderr());
    }
  }

  @Override
  public void close() {
    workers().forEach(ClusterWorker::close);
    assertThat(violations).isEmpty();
  }
}
