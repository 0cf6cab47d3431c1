package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.Fingerprint;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.benchmark.environment.LedgerDatabase;
import dev.lanekeeper.benchmark.environment.Operation;
import dev.lanekeeper.engine.internal.lane.DeliveredMessage;
import dev.lanekeeper.engine.internal.message.Decoder;
import dev.lanekeeper.engine.internal.message.KeyRules;
import dev.lanekeeper.engine.internal.message.RawMessage;
import dev.lanekeeper.engine.internal.schema.Schema;
import dev.lanekeeper.producer.read.LedgerFile;
import dev.lanekeeper.program.database.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.Blackhole;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/** JMH benchmarks of single processing steps: time and allocated bytes per message. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(2)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class MicroBenchmarks {
  private static final int RECORDS = 10_000;
  private static final int MESSAGES = 256;
  private static final byte[] BODY =
      """
      {"amount":1234.56,"currency":"EUR","note":"second delivery, to the back door",\
      "occurred_at":"2026-01-01T08:00:00Z","op":"add","order_id":"order-1","seq":42,"txn_id":"t42"}"""
          .getBytes(UTF_8);

  private final Decoder decoder = new Decoder(InMemoryWorker.CONSUMER_GROUP, KeyRules.DEFAULT);
  private final RawMessage raw = message("order-1");
  private final Database database = emptyDatabase();
  private final InMemoryWorker worker =
      new InMemoryWorker(database, (message, handle) -> Optional.empty(), 16);

  /**
   * Messages whose lease (invisible time) has expired. Lanes do not run the handler for such
   * messages, so a benchmark that uses them measures only the cost of scheduling.
   */
  private final List<DeliveredMessage> expiredMessages =
      IntStream.range(0, MESSAGES)
          .mapToObj(i -> new DeliveredMessage(message("order-" + i), () -> false))
          .toList();

  private Path csv = Path.of("");

  private static Database emptyDatabase() {
    Database database = LedgerDatabase.open("jdbc:h2:mem:steps", 1);
    new Schema(database).migrate();
    return database;
  }

  private static RawMessage message(String order) {
    Operation operation = new Operation(order, 42);
    Map<String, String> properties = new HashMap<>(operation.properties());
    properties.put(MessageAttributes.TIME, "2026-01-01T08:00:00Z");
    return InMemoryWorker.message(operation, properties, BODY);
  }

  /** Measures all steps, in about a minute, and returns the results as a Markdown table. */
  public static String run() throws RunnerException {
    OptionsBuilder options = new OptionsBuilder();
    options.include(MicroBenchmarks.class.getName()).addProfiler(GCProfiler.class);
    Table table = new Table("step | ns | ± | allocated bytes");
    for (RunResult result : new Runner(options.build()).run()) {
      var time = result.getPrimaryResult();
      var bytes = requireNonNull(result.getSecondaryResults().get("gc.alloc.rate.norm"));
      table.row(
          time.getLabel(),
          format("%,.0f", time.getScore()),
          format("%,.0f", time.getScoreError()),
          format("%,.0f", bytes.getScore()));
    }
    return table.toString();
  }

  @Setup
  public void writeCsv() throws IOException {
    StringBuilder text =
        new StringBuilder("op,order_id,txn_id,seq,amount,currency,occurred_at,note,last\n");
    for (int i = 1; i <= RECORDS; i++) {
      text.append(format("add,order-%d,t%d,%d,", i % 100, i, i))
          .append("1234.56,EUR,2026-01-01T08:00:00Z,\"second delivery, back door\",\n");
    }
    csv = Files.writeString(Files.createTempFile("lanekeeper-benchmark", ".csv"), text);
  }

  /** Reads a record of a CSV file and checks its values. */
  @Benchmark
  @OperationsPerInvocation(RECORDS)
  public void read(Blackhole records) {
    LedgerFile ledger = new LedgerFile(csv);
    ledger.readAll(
        ledger.open(),
        record -> {
          records.consume(record);
          return true;
        });
  }

  /** Decodes a received message, which includes hashing its body. */
  @Benchmark
  public Message decode() {
    return decoder.decode(raw.withBody(BODY)).message();
  }

  /** Converts a body to canonical JSON and hashes it. */
  @Benchmark
  public Fingerprint fingerprint() {
    return Fingerprint.of(MessageAttributes.JSON, BODY);
  }

  /** Passes a message through its lane to a handler's thread and back. */
  @Benchmark
  @OperationsPerInvocation(MESSAGES)
  public int handOff() {
    worker.scheduler().submit(expiredMessages).outcomes().forEach(CompletableFuture::join);
    return worker.scheduler().lanes();
  }

  @TearDown
  public void close() throws IOException {
    worker.close();
    database.close();
    Files.delete(csv);
  }
}
