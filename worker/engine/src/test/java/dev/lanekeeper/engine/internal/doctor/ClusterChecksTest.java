package dev.lanekeeper.engine.internal.doctor;

import static dev.lanekeeper.engine.internal.doctor.DoctorTest.NEEDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.admin.BrokerConfig;
import dev.lanekeeper.core.admin.BrokerDurability;
import dev.lanekeeper.core.admin.ClusterReader.Member;
import dev.lanekeeper.core.admin.GroupSettings;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.admin.TopicRoute;
import dev.lanekeeper.core.store.consumer.KnownBroker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterChecksTest {
  private static final GroupSettings ORDERED = new GroupSettings(true, 1000);
  private static final GroupSettings UNORDERED = new GroupSettings(false, 16);
  private static final String CURRENT = "5.5.0";

  @Test
  void missingBrokerIsNamedButAllowsAStart() {
    List<KnownBroker> known = List.of(new KnownBroker("topic", "b", Optional.empty()));

    assertShows(
        new BrokersCheck(route(Map.of("a", 1)), NEEDS, () -> known),
        Severity.WARNING,
        "broker b is missing",
        "brokers retire");
  }

  @Test
  void severalBrokersComeWithAdviceOnTheOrder() {
    assertShows(
        new BrokersCheck(route(Map.of("a", 2, "b", 1)), NEEDS, List::of),
        Severity.NOTE,
        "a with 1 replica, b with 0 replicas",
        "send sequence numbers",
        "replicated broker");
  }

  @Test
  void groupIsComparedOnBrokersWithoutTheTopicToo() {
    Member first = new Member("a", true, CURRENT, Optional.of(ORDERED));

    assertShows(
        cluster(first, new Member("c", false, CURRENT, Optional.of(UNORDERED))),
        Severity.ERROR,
        "not orderly with retryMaxTimes 16 on c");
    assertShows(
        cluster(first, new Member("c", false, CURRENT, Optional.empty())),
        Severity.WARNING,
        "missing on c");
  }

  @ParameterizedTest
  @CsvSource({
    "5.3.3, true, true, ERROR, apache/rocketmq#9518",
    "5.3.3, false, true, OK, version 5.3.3",
    "5.1.4, false, false, WARNING, useServerSideResetOffset=true",
    "5.5.0, true, true, OK, version 5.5.0"
  })
  void knownBugsOfOlderServersAreReported(
      String version, boolean authorizes, boolean resetsOffsets, Severity severity, String text) {
    BrokerConfig config =
        new BrokerConfig(
            version,
            Duration.ZERO,
            authorizes,
            resetsOffsets,
            false,
            false,
            BrokerDurability.FLUSHED);

    Finding finding = new BrokerSettingsCheck(NEEDS).evaluate("a", config);

    assertThat(finding.severity()).isEqualTo(severity);
    assertThat(finding.line()).contains(text);
  }

  @ParameterizedTest
  @CsvSource({
    "FLUSHED, OK",
    "REPLICATED, OK",
    "IN_MEMORY, WARNING",
    "LOST_IN_FAILOVER, WARNING",
    "UNKNOWN,"
  })
  void onlyABrokerThatIsKnownToLoseMessagesGetsAWarning(
      BrokerDurability durability, @Nullable Severity severity) {
    assertThat(
            new BrokerDurabilityCheck(NEEDS)
                .evaluate("broker a", durability)
                .map(Finding::severity))
        .isEqualTo(Optional.ofNullable(severity));
  }

  /** A running broker accepts {@code SYNC_FLUSH}, and then fails each send. */
  @ParameterizedTest
  @CsvSource({"IN_MEMORY, flushDiskType=SYNC_FLUSH", "LOST_IN_FAILOVER, allAckInSyncStateSet=true"})
  void adviceOnDurabilityNamesTheFileAndTheRestart(BrokerDurability durability, String setting) {
    Finding finding =
        new BrokerDurabilityCheck(NEEDS).evaluate("broker a", durability).orElseThrow();

    assertThat(finding.remedy())
        .startsWith("set " + setting + " in broker.conf")
        .contains("then restart");
  }

  @Test
  void retriesOfHostedServicesAreAccepted() {
    assertShows(new RetriesCheck(responses(ORDERED), NEEDS), Severity.OK, "1000");
    assertShows(
        new RetriesCheck(responses(new GroupSettings(true, 999)), NEEDS), Severity.WARNING, "999");
  }

  @Test
  void groupWithDefaultSettingsMayHaveBeenCreatedByTheCheck() {
    assertShows(
        new GroupCheck(responses(UNORDERED), NEEDS, () -> false),
        Severity.NOTE,
        "even by this check",
        "deleteSubGroup");
  }

  private static ProbeResult<TopicRoute> route(Map<String, Integer> brokers) {
    return new ProbeResult.Success<>(
        new TopicRoute(Map.of("a", 16), 0, brokers, Set.of("FIFO"), "h:1"));
  }

  private static BrokerResponses responses(GroupSettings settings) {
    return new BrokerResponses(
        List.of(new BrokerResponses.ProxyResponse("h:1", route(Map.of("a", 1)))),
        new ProbeResult.Success<>(settings));
  }

  private static Check cluster(Member... brokers) {
    return new ClusterCheck(new ProbeResult.Success<>(List.of(brokers)), "group");
  }

  private static void assertShows(Check check, Severity severity, String... texts) {
    assertThat(check.examine())
        .filteredOn(finding -> finding.severity() == severity)
        .anySatisfy(finding -> assertThat(finding.line()).contains(texts));
  }
}
