package dev.lanekeeper.benchmark.throughput;

import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.environment.DatabaseServer;
import dev.lanekeeper.benchmark.environment.JavaProcess;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * One consumer with a topic and a database of its own. It waits for messages while others are
 * measured. Its progress is read from the handler's table. Not thread-safe.
 */
public final class ContenderProcess implements AutoCloseable {

  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

  static final String HIGHEST_ID = "select coalesce(max(id), 0) from done";

  /** Counts the rows that repeat a message, or follow a later message of their group. */
  private static final String VIOLATIONS =
      """
      select count(*)
        from (select number, lag(number) over (partition by message_group order by id) as previous
                from done) applied
       where number <= previous
      """;

  /**
   * What the consumers have in common.
   *
   * @param jars the program of each contender that does not run in the benchmark's own jar
   * @param delay the delay of each round trip to the database, if they are counted
   */
  public record Settings(
      Function<Contender, Path> jars,
      int queues,
      int concurrency,
      String heap,
      List<String> workerOptions,
      Optional<Duration> delay) {

    public Settings withQueues(int count) {
      return new Settings(jars, count, concurrency, heap, workerOptions, delay);
    }
  }

  private final BenchmarkEnvironment environment;
  private final Contender contender;
  private final Settings settings;
  private final DatabaseServer server;
  private final String name;
  private final Handle table;
  private final Optional<DelayProxy> proxy;
  private final JavaProcess process;
  private int sent;

  /** Starts the consumer, and returns when it has applied its first messages. */
  public ContenderProcess(
      BenchmarkEnvironment environment,
      Contender contender,
      DatabaseProduct product,
      Settings settings,
      Backlog backlog)
      throws Exception {
    this.environment = environment;
    this.contender = contender;
    this.settings = settings;
    this.server = environment.server(product).orElseThrow();
    this.name = environment.createTopic(settings.queues());
    // Another build creates its own tables, because its schema may differ.
    String url =
        contender == Contender.BASELINE
            ? server.create(name)
            : environment.createDatabase(product, name);
    this.table = Jdbi.open(url);
    table.execute(InsertHandlers.CREATE_TABLE);
    table.execute("create table known (id varchar(99) primary key)");
    int port = URI.create(url.substring("jdbc:".length())).getPort();
    this.proxy =
        settings.delay().isPresent()
            ? Optional.of(new DelayProxy(port, settings.delay().get()))
            : Optional.empty();
    this.sent = backlog.send(name, 1, settings.queues());
    this.process =
        JavaProcess.start(
            environment.file(name + ".log"),
            Redirect.appendTo(environment.file(name + ".log").toFile()),
            environment.compilerPriority(),
            arguments(
                proxy.map(it -> url.replace(":" + port + "/", ":" + it.port() + "/")).orElse(url)));
    awaitApplied(0, sent);
  }

  private List<String> arguments(String url) throws URISyntaxException {
    List<String> arguments = JavaProcess.consumerOptions(settings.heap());
    String concurrency = Integer.toString(settings.concurrency());
    if (contender == Contender.SPRING) {
      Collections.addAll(
          arguments,
          "-jar",
          settings.jars().apply(contender).toString(),
          "--topic=" + name,
          "--lanekeeper.endpoints=" + environment.endpoints(),
          "--spring.datasource.url=" + url,
          "--spring.datasource.hikari.maximum-pool-size=" + 2 * settings.concurrency());
    } else if (contender == Contender.STEP_ONE) {
      Collections.addAll(
          arguments,
          "-jar",
          settings.jars().apply(Contender.SPRING).toString(),
          "--topic=" + name,
          "--spring.profiles.active=calling",
          "--rocketmq.name-server=" + environment.nameServer(),
          "--spring.datasource.url=" + url);
    } else if (contender.workerOptions().isEmpty()) {
      String broker = contender.isListener() ? environment.nameServer() : environment.endpoints();
      Collections.addAll(
          arguments, "-cp", System.getProperty("java.class.path"), ContenderMain.class.getName());
      Collections.addAll(arguments, contender.name(), broker, name, url, concurrency);
    } else {
      Collections.addAll(
          arguments,
          "-jar",
          settings.jars().apply(contender).toString(),
          "run",
          "--http-port=0",
          "--migrate",
          contender.workerOptions().contains("--mode=pull")
              ? "--name-server=" + environment.nameServer()
              : "--endpoints=" + environment.endpoints(),
          "--topic=" + name,
          "--group=" + name,
          "--db=" + url,
          "--dedup-key=key",
          "--concurrency=" + concurrency,
          "--handlers-path="
              + Path.of(getClass().getProtectionDomain().getCodeSource().getLocation().toURI()));
      arguments.addAll(contender.workerOptions());
      arguments.addAll(settings.workerOptions());
    }
    return arguments;
  }

  public Contender contender() {
    return contender;
  }

  /** Sends a backlog while the consumer is suspended, and measures how it then drains all of it. */
  public Drain drain(Backlog backlog, int messages, int groups) throws Exception {
    process.suspend();
    long lastId = query(HIGHEST_ID);
    int count = backlog.send(name, messages, groups);
    sent += count;
    double consumerCpu = process.cpuSeconds();
    double brokerCpu = environment.brokerCpuSeconds();
    double databaseCpu = server.cpuSeconds();
    long roundTrips = roundTrips();
    process.resume();
    long start = System.nanoTime();
    double seconds = (awaitApplied(lastId, count) - start) / 1e9;
    return new Drain(
        count,
        seconds,
        process.cpuSeconds() - consumerCpu,
        environment.brokerCpuSeconds() - brokerCpu,
        server.cpuSeconds() - databaseCpu,
        roundTrips() - roundTrips);
  }

  private long roundTrips() {
    return proxy.map(DelayProxy::roundTrips).orElse(0L);
  }

  /** Waits until the table has the given number of new rows, and returns when that was seen. */
  private long awaitApplied(long lastId, long count) throws InterruptedException {
    long progressAt = System.nanoTime();
    for (long last = -1; ; TimeUnit.MILLISECONDS.sleep(10)) {
      // Counting takes processor time from the database, whereas the highest id is cheap to read.
      long highest = query(HIGHEST_ID);
      long now = System.nanoTime();
      if (highest - lastId >= count
          && query("select count(*) from done where id > " + lastId) >= count) {
        return now;
      }
      progressAt = highest > last ? now : progressAt;
      last = highest;
      process.requireAlive();
      if (now - progressAt > STALL_TIMEOUT.toNanos()) {
        throw new IllegalStateException(contender.label() + " has stalled: " + process.logTail());
      }
    }
  }

  /** Returns whether the handler's table has each message once, in the order of its group. */
  public boolean hasAppliedOnceAndInOrder() {
    return query("select count(*) from done") == sent && query(VIOLATIONS) == 0;
  }

  private long query(String sql) {
    return table.select(sql).mapTo(Long.class).one();
  }

  @Override
  public void close() throws IOException {
    process.close();
    table.close();
    if (proxy.isPresent()) {
      proxy.get().close();
    }
    server.drop(name);
  }
}
