package dev.lanekeeper.benchmark.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommitLogTest {
  @Test
  void benchmarkReadsTheCommitsThatAConsumerLogs(@TempDir Path folder) throws IOException {
    CommitLog benchmark = CommitLog.create(folder.resolve("commits"), 2);
    CommitLog consumer = CommitLog.open(folder.resolve("commits"));
    Map<String, String> message = Map.of(CommitLog.SENT, CommitLog.nowMicros() - 1000 + "");

    consumer.add(message);
    consumer.add(message);

    assertThat(benchmark.size()).isEqualTo(2);
    assertThat(benchmark.latencyMicros(0)).isBetween(1000L, benchmark.latencyMicros(1));
    assertThatThrownBy(() -> consumer.add(message)).hasMessageContaining("came twice");
  }
}
