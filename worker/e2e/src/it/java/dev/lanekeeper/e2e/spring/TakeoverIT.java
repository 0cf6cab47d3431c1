package dev.lanekeeper.e2e.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.TestDatabases;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.rocketmq.client.apis.StaticSessionCredentialsProvider;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replaces two instances with rocketmq-spring's ordered listener by two with the starter, one at a
 * time and under load. The cluster has no proxy, and they have only the properties of
 * rocketmq-spring, with a namespace and credentials.
 */
@Tag("long")
class TakeoverIT {

  private static final int QUEUES = 4;
  private static final int CUSTOMERS = 8;
  private static final String USER = "tester";
  private static final String SECRET = "secret-" + UUID.randomUUID();

  @TempDir Path folder = Path.of("");
  private final List<String> properties =
      new ArrayList<>(
          List.of(
              "rocketmq.consumer.namespace=prod",
              "rocketmq.consumer.access-key=" + USER,
              "rocketmq.consumer.secret-key=" + SECRET));
  private int steps;

  @Test
  void rollingTakeoverLosesNothingAndKeepsTheOrder() throws Exception {
    Path credentials =
        Files.writeString(
            folder.resolve("credentials"), "accessKey: " + USER + "\nsecretKey: " + SECRET + "\n");
    String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    String reportUrl = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    SpringService.createTables(reportUrl);
    properties.add("report.url=" + reportUrl);
    try (LocalTestBroker broker =
            LocalTestBroker.startWith(
                LocalTestBroker.STOCK_CLIENT_TIMEOUT,
                "--proxy-mode=none",
                "--credentials-file",
                credentials.toString());
        SpringService service = new SpringService(folder, 3, broker, 1, url);
        Handle database = Jdbi.open(url)) {
      assertThat(broker.endpoints()).isEqualTo("none");
      service.createInNamespace("prod", QUEUES);
      String name = "prod%" + service.topic();
      DefaultMQProducer producer = producer(broker);
      Callable<Integer> load = () -> sendStep(producer, name);
      try {
        List<JavaProcess> old =
            Stream.of(start(service, "old"), start(service, "old"))
                .map(instance -> restartIfFailed(service, instance))
                .toList();
        for (JavaProcess instance : old) {
          awaitRows(instance, database, load);
        }
        for (JavaProcess instance : old) {
          awaitRows(start(service, "new"), database, load);
          instance.terminate();
          keepLoading(load, () -> !instance.isAlive());
        }
        int lastStep = steps + 20;
        keepLoading(load, () -> steps >= lastStep);
      } finally {
        producer.shutdown();
      }
      await()
          .atMost(SpringService.TIMEOUT)
          .until(() ->
              broker.lag(name, name) == 0
                  && database
                          .select("select count(*) from deferred_message")
                          .mapTo(Long.class)
                          .one()
                      == 0);

      assertInOrderWithFewRepeats(database);
      assertThat(service.running())
          .hasSize(2)
          .allSatisfy(instance ->
              assertThat(instance.stdout()).contains("pull mode").doesNotContain("ERROR", SECRET));
    }
  }

  private JavaProcess start(SpringService service, String version) {
    List<String> all = new ArrayList<>(properties);
    all.addAll(
        List.of(
            "spring.profiles.active=" + version,
            "lanekeeper.auto-startup=" + version.equals("new")));
    return service.startWithoutProxy(List.of(), all);
  }

  /**
   * rocketmq-spring does not repeat its first request, which can fail on a busy machine. Its
   * process then lives on without a listener.
   */
  private JavaProcess restartIfFailed(SpringService service, JavaProcess old) {
    String failed = "Started container failed";
    await()
        .atMost(SpringService.TIMEOUT)
        .until(() -> old.stdout().contains(failed) || old.stdout().contains("Started TestService"));
    if (!old.stdout().contains(failed)) {
      return old;
    }
    old.close();
    return start(service, "old");
  }

  private static void awaitRows(JavaProcess instance, Handle database, Callable<Integer> load) {
    BooleanSupplier hasRows =
        () ->
            database
                    .select("select count(*) from step_row where pid = ?", instance.pid())
                    .mapTo(Long.class)
                    .one()
                > 20;
    assertThatCode(() -> keepLoading(load, () -> !instance.isAlive() || hasRows.getAsBoolean()))
        .as(instance::stdout)
        .doesNotThrowAnyException();
    assertThat(instance.isAlive()).as(instance::stdout).isTrue();
  }

  private static void keepLoading(Callable<Integer> load, BooleanSupplier until) {
    await()
        .atMost(SpringService.TIMEOUT)
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(200))
        .until(() -> load.call() > 0 && until.getAsBoolean());
  }

  private int sendStep(DefaultMQProducer producer, String topic) throws Exception {
    steps++;
    for (int customer = 0; customer < CUSTOMERS; customer++) {
      int queue = customer % QUEUES;
      String body =
          "{\"eventId\":\"%d-%d\",\"customer\":\"c%d\",\"number\":%d,\"last\":false}"
              .formatted(customer, steps, customer, steps);
      producer.send(
          new Message(topic, "step", body.getBytes(UTF_8)),
          (queues, _, _) -> queues.get(queue),
          null);
    }
    return steps;
  }

  private static DefaultMQProducer producer(LocalTestBroker broker) throws Exception {
    NameServers signer =
        new NameServers(
            Endpoints.parseHosts(broker.nameServer()),
            Optional.of(new StaticSessionCredentialsProvider(USER, SECRET)),
            Tls.OFF,
            "");
    DefaultMQProducer producer =
        new DefaultMQProducer(
            "load",
            new RPCHook() {
              @Override
              public void doBeforeRequest(String address, RemotingCommand request) {
                request.makeCustomHeaderToNet();
                signer
                    .sign(
                        Objects.requireNonNullElse(request.getExtFields(), Map.of()),
                        Objects.requireNonNullElse(request.getBody(), new byte[0]))
                    .forEach(request::addExtField);
              }

              @Override
              public void doAfterResponse(
                  String address, RemotingCommand request, RemotingCommand response) {}
            });
    producer.setNamesrvAddr(broker.nameServer());
    producer.setSendMsgTimeout(30_000);
    producer.setMqClientApiTimeout(30_000);
    producer.start();
    return producer;
  }

  /**
   * Only the message that an old instance was processing when it lost its queue may be repeated.
   */
  private void assertInOrderWithFewRepeats(Handle database) {
    int repeats = 0;
    for (int customer = 0; customer < CUSTOMERS; customer++) {
      List<Integer> applied =
          database
              .select(
                  "select step from step_row where writer = 'jdbc' and customer = ? order by id",
                  "c" + customer)
              .mapTo(Integer.class)
              .list();
      assertThat(applied).as("steps of c%d", customer).isSorted();
      assertThat(applied.stream().distinct())
          .isEqualTo(IntStream.rangeClosed(1, steps).boxed().toList());
      repeats += applied.size() - steps;
    }
    System.out.printf("takeover: %d messages, %d repeated%n", steps * CUSTOMERS, repeats);
    assertThat(repeats).isLessThanOrEqualTo(2 * QUEUES);
  }
}
