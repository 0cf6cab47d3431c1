package dev.lanekeeper.producer.split;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.common.send.Backoff;
import dev.lanekeeper.common.send.MessageLimits;
import dev.lanekeeper.common.send.SendPolicy;
import dev.lanekeeper.testing.RecordingSender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Splits ledger messages with a temporary folder and a recording sender. */
final class SplitFixture {
  static final String CREATE =
      "{\"op\":\"create\",\"order_id\":\"A\",\"txn_id\":\"t1\",\"seq\":1,\"amount\":1,\"currency\":\"EUR\"}";
  static final String OTHER =
      "{\"op\":\"create\",\"order_id\":\"B\",\"txn_id\":\"t1\",\"seq\":1,\"amount\":2,\"currency\":\"EUR\"}";
  static final String ADD =
      "{\"op\":\"add\",\"order_id\":\"A\",\"txn_id\":\"t2\",\"seq\":2,\"amount\":\"3.50\",\"currency\":\"EUR\"}";
  static final String THREE = "[" + CREATE + "," + OTHER + "," + ADD + "]";

  private final Path folder;
  private final StopSignal stop = new StopSignal();
  private final RecordingSender sender = new RecordingSender();
  private int maxBodyBytes = MessageLimits.MAX_BODY_BYTES;

  SplitFixture(Path folder) {
    this.folder = folder;
  }

  RecordingSender sender() {
    return sender;
  }

  StopSignal stop() {
    return stop;
  }

  /** Returns the folder for message bodies. */
  Path bodies() {
    return folder.resolve("bodies");
  }

  /** Sets the broker's maximum body size. */
  void takesBodiesOf(int bytes) {
    maxBodyBytes = bytes;
  }

  Path refused(LedgerBatch batch) throws Exception {
    return split(batch) instanceof SplitOutcome.Refused refused ? refused.kept() : Path.of("sent");
  }

  SplitOutcome split(LedgerBatch batch) throws InterruptedException {
    return splitter().split(batch);
  }

  LedgerSplitter splitter() {
    SendPolicy policy = new SendPolicy(1, 0, 5, 5, Duration.ZERO, Duration.ZERO);
    return new LedgerSplitter(
        sender, policy, maxBodyBytes, bodies(), new Backoff("sending", stop, System::nanoTime));
  }

  List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(bodies())) {
      return files.toList();
    }
  }

  static LedgerBatch json(String body) {
    return batch("application/json", body);
  }

  static LedgerBatch batch(String contentType, String body) {
    return new LedgerBatch("01AB", "L", Optional.of(contentType), false, body.getBytes(UTF_8));
  }

  static String cloudEvent() {
    return "{\"specversion\":\"1.0\",\"id\":\"1\",\"source\":\"/s\",\"type\":\"t\",\"data\":%s}"
        .formatted(CREATE);
  }
}
