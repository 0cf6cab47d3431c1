package dev.lanekeeper.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.rocketmq.client.apis.ClientException;
import org.jdbi.v3.core.Jdbi;

/**
 * Sends messages without sequence numbers to {@link StepsJar}, and checks the handler's own table.
 */
public final class PlainStream implements AutoCloseable {

  private final Map<String, List<String>> sent = new TreeMap<>();
  private final List<Runnable> sends = new ArrayList<>();
  private final LedgerDatabase database;
  private final Sender sender;
  private final Programs programs;
  private final Path handlerJar;

  /** Creates the topic, the consumer group and the handler's tables. */
  public PlainStream(
      Path folder, TestBroker broker, String name, int queues, LedgerDatabase database)
      throws IOException, ClientException {
    broker.createTopic(name, queues);
    broker.createGroup(name, true);
    StepsJar.createTables(database.product(), Jdbi.create(database.url()));
    this.database = database;
    this.handlerJar = StepsJar.build(folder);
    this.programs = new Programs(folder, broker, name, name);
    this.sender = new Sender(broker.endpoints(), name);
  }

  /** Starts a worker with the handler, and default settings except for these options. */
  public RunningProgram worker(String... options) {
    return programs.worker(database, withHandler(options));
  }

  /** Starts the same worker as a process. */
  public JavaProcess workerProcess(Path workerJar, String... options) {
    return programs.workerProcess(workerJar, database, withHandler(options));
  }

  /** Starts the same worker as a process with further variables. */
  public JavaProcess workerProcess(Map<String, String> variables, String... options) {
    return programs.with(variables).workerProcess(database, withHandler(options));
  }

  /** Adds the options that select the handler. */
  public String[] withHandler(String... options) {
    Stream<String> handler =
        Stream.of("--handlers-path=" + handlerJar, "--handler=steps", "--dedup-key=key");
    return Stream.concat(handler, Stream.of(options)).toArray(String[]::new);
  }

  public Programs programs() {
    return programs;
  }

  public void send(String group, String steps) {
    send(group, "plain", steps);
  }

  public void send(String group, String tag, String steps) {
    String id = "event-" + sends.size();
    sent.computeIfAbsent(group, _ -> new ArrayList<>()).add(id);
    sends.add(() -> sender.sendPlain(group, id, tag, steps));
    sends.getLast().run();
  }

  /** Sends a message that must not be applied. */
  public void sendUnexpected(String group, String tag, String steps) {
    sender.sendPlain(group, "unexpected-" + UUID.randomUUID(), tag, steps);
  }

  /**
   * Waits until all sent messages are applied, and asserts that they were applied once and in
   * order.
   */
  public void awaitApplied() {
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(pending()).as("messages that are not applied").isZero());
    assertOnceAndInOrder();
  }

  /** Sends a mix of hot, slow, failing, healthy and repeated messages. */
  public void sendMixed(int count, Random random) {
    for (int i = 0; i < count; i++) {
      String group = "group-" + random.nextInt(10);
      switch (random.nextInt(12)) {
        case 0, 1, 2, 3 -> send("hot", "sleep " + (50 + random.nextInt(200)));
        case 4 -> send(group, "sleep " + (300 + random.nextInt(2000)));
        case 5 -> send(group, "first-attempt throw");
        default -> send(group, "finish");
      }
      if (random.nextInt(10) == 0) {
        sends.get(random.nextInt(sends.size())).run();
      }
    }
  }

  /** Returns the ids of a group's applied messages in the order of their commits. */
  public List<String> applied(String group) {
    return database.query(
        "select id from done where part = 1 and message_group = '" + group + "' order by number");
  }

  /** Returns the number of sent messages that are not applied. */
  public int pending() {
    return sends.size()
        - Integer.parseInt(database.query("select count(distinct id) from done").get(0));
  }

  public int deferred() {
    return database.query("select event_id from deferred_message").size();
  }

  public void assertOnceAndInOrder() {
    sent.forEach((group, ids) -> assertThat(applied(group)).as(group).isEqualTo(ids));
  }

  @Override
  public void close() throws IOException {
    sender.close();
  }
}
