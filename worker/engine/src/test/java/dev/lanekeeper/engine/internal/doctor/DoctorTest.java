package dev.lanekeeper.engine.internal.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.core.admin.GroupSettings;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.admin.TopicReader.BrokerRetention;
import dev.lanekeeper.core.admin.TopicRoute;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.store.consumer.KnownBroker;
import dev.lanekeeper.testing.TestNameServers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoctorTest {
  static final CheckContext NEEDS = withPoolSize(19);

  static CheckContext withPoolSize(int poolSize) {
    ConsumerSettings settings =
        new ConsumerSettings(Map.of())
            .withDefault(CoreSettings.MODE, "simple")
            .withDefault(CoreSettings.CONCURRENCY, 16)
            .withDefault(CoreSettings.DB_POOL_SIZE, poolSize)
            .withDefault(CoreSettings.MAX_ATTEMPTS, 5)
            .withDefault(CoreSettings.INVISIBLE_TIME, "30s");
    BrokerConnection broker =
        BrokerConnection.of(
            ClientConfiguration.newBuilder().setEndpoints("127.0.0.1:8081").build());
    return CheckContext.of(settings, "topic", "group", broker, false, "--db 'url'");
  }

  @Test
  void failingCheckDoesNotHideOtherFindings() {
    Diagnosis diagnosis =
        new Doctor(
                List.of(
                    new FailingCheck(new IllegalStateException("odd")),
                    new FailingCheck(new ProgramException(ErrorCategory.UNAVAILABLE, "away")),
                    new InvisibleTimeCheck(NEEDS)))
            .examine();
    assertThat(diagnosis.findings())
        .extracting(Finding::severity)
        .containsExactly(Severity.UNREACHABLE, Severity.UNREACHABLE, Severity.OK);
    assertThat(diagnosis.failure()).contains(ErrorCategory.INCONCLUSIVE);
  }

  @Test
  void errorTakesPrecedenceOverUnreachable() {
    Finding unreachable = Finding.unreachable("a", "away", "", "");
    Finding unsafe = Finding.error("b", "unsafe", "", "");
    Diagnosis diagnosis = new Diagnosis(List.of(unreachable, unsafe));
    assertThat(diagnosis.failure()).contains(ErrorCategory.CONFIGURATION);
    assertThat(diagnosis.worstBlockingFinding()).contains(unsafe);
    assertThat(new Diagnosis(List.of(Finding.warning("c", "so so", "", ""))).failure()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"REFUSED,UNREACHABLE", "BROKER_ERROR,UNREACHABLE", "UNAUTHORIZED,NOTE"})
  void topicAndGroupChecksDoNotPassWithoutABrokerResponse(ClientFailure kind, Severity severity) {
    BrokerResponses responses =
        new BrokerResponses(
            List.of(new BrokerResponses.ProxyResponse("h:1", new ProbeResult.Failed<>(kind, "no"))),
            new ProbeResult.Failed<>(kind, "no"));
    assertThat(new TopicCheck(responses.route(), NEEDS).examine())
        .singleElement()
        .extracting(Finding::severity)
        .isEqualTo(severity);
    assertThat(new GroupCheck(responses, NEEDS, () -> false).examine())
        .singleElement()
        .extracting(Finding::severity)
        .isEqualTo(severity);
  }

  @Test
  void brokerThatOnlyTheProxyStillListsIsMissing() {
    TopicRoute cached =
        new TopicRoute(Map.of("a", 4, "b", 4), 0, Map.of("a", 1, "b", 1), Set.of("FIFO"), "h:1");
    BrokerResponses responses =
        new BrokerResponses(
                List.of(
                    new BrokerResponses.ProxyResponse("h:1", new ProbeResult.Success<>(cached))),
                new ProbeResult.Failed<>(ClientFailure.UNKNOWN, "not asked"))
            .retain(Map.of("a", 4));
    List<KnownBroker> known = List.of(new KnownBroker("topic", "b", Optional.empty()));

    assertThat(new TopicCheck(responses.route(), NEEDS).examine().get(0).what())
        .contains("4 queues");
    assertThat(
            new BrokersCheck(responses.route(), NEEDS, () -> known)
                .examine()
                .get(0)
                .what()
                .toString())
        .isEqualTo("broker b is missing");
  }

  @Test
  void refusedCredentialsAreReported() {
    BrokerResponses responses =
        new BrokerResponses(
            List.of(
                new BrokerResponses.ProxyResponse(
                    "h:1", new ProbeResult.Failed<>(ClientFailure.UNAUTHORIZED, "no"))),
            new ProbeResult.Failed<>(ClientFailure.UNAUTHORIZED, "no"));
    assertThat(new CredentialsCheck(responses, NEEDS, true).examine())
        .singleElement()
        .satisfies(found -> {
          assertThat(found.severity()).isEqualTo(Severity.ERROR);
          assertThat(found.remedy()).contains("LANEKEEPER_ACCESS_KEY", "Topic:topic,Group:group");
        });
    assertThat(new CredentialsCheck(responses, NEEDS, false).examine())
        .singleElement()
        .satisfies(found -> {
          assertThat(found.severity()).isEqualTo(Severity.ERROR);
          assertThat(found.what()).contains("requires credentials, and none are set");
          assertThat(found.remedy()).contains("LANEKEEPER_ACCESS_KEY").doesNotContain("mqadmin");
        });
  }

  /** The same errors occur while the only broker is down, so a supervisor must retry. */
  @Test
  void unknownTopicAndGroupCountAsUnavailable() {
    BrokerResponses responses =
        new BrokerResponses(
            List.of(
                new BrokerResponses.ProxyResponse(
                    "h:1", new ProbeResult.Failed<>(ClientFailure.TOPIC_NOT_FOUND, "no"))),
            new ProbeResult.Failed<>(ClientFailure.STREAM_COMPLETED, "no"));
    assertThat(
            new Doctor(
                    List.of(
                        new TopicCheck(responses.route(), NEEDS),
                        new GroupCheck(responses, NEEDS, () -> false)))
                .examine()
                .failure())
        .contains(ErrorCategory.UNAVAILABLE);
  }

  /** A proxy that has lost its broker still knows the topic for a while. */
  @ParameterizedTest
  @CsvSource({"false,ERROR", "true,UNREACHABLE"})
  void missingGroupCountsAsUnreachableIfItHasReceivedBefore(
      boolean receivedBefore, Severity severity) {
    TopicRoute route = new TopicRoute(Map.of("a", 16), 0, Map.of("a", 1), Set.of("FIFO"), "h:1");
    BrokerResponses responses =
        new BrokerResponses(
            List.of(new BrokerResponses.ProxyResponse("h:1", new ProbeResult.Success<>(route))),
            new ProbeResult.Failed<>(ClientFailure.CONSUMER_GROUP_NOT_FOUND, "no"));
    assertThat(new GroupCheck(responses, NEEDS, () -> receivedBefore).examine())
        .singleElement()
        .satisfies(found -> {
          assertThat(found.severity()).isEqualTo(severity);
          assertThat(found.remedy()).contains("mqadmin updateSubGroup");
        });
  }

  @Test
  void fixForAnUnorderedTopicIsANewTopic() {
    TopicRoute route = new TopicRoute(Map.of("a", 48), 0, Map.of("a", 1), Set.of("DELAY"), "h:1");
    BrokerResponses responses =
        new BrokerResponses(
            List.of(new BrokerResponses.ProxyResponse("h:1", new ProbeResult.Success<>(route))),
            new ProbeResult.Success<>(new GroupSettings(true, 10_000)));
    assertThat(new TopicCheck(responses.route(), NEEDS).examine())
        .singleElement()
        .satisfies(found ->
            assertThat(found.remedy()).endsWith("-t NEW_TOPIC -r 16 -w 16 -a +message.type=FIFO"));
  }

  @Test
  void tlsFindingMentionsTheUncheckedCertificate() {
    BrokerResponses responses =
        new BrokerResponses(
            List.of(
                new BrokerResponses.ProxyResponse(
                    "h:1", new ProbeResult.Failed<>(ClientFailure.TOPIC_NOT_FOUND, "no"))),
            new ProbeResult.Failed<>(ClientFailure.TOPIC_NOT_FOUND, "no"));
    assertThat(
            new EndpointsCheck(
                    responses, new Tls(true, Optional.empty(), Optional.of(false), Endpoints.NONE))
                .examine())
        .singleElement()
        .satisfies(found ->
            assertThat(found.what().toString())
                .isEqualTo("h:1 answers, with TLS, whose certificate is not checked"));
  }

  @Test
  void proxyWithAnUnderscoreGetsTheAdviceOfAnAlias() {
    BrokerConnection broker =
        BrokerConnection.of(ClientConfiguration.newBuilder().setEndpoints("mq_proxy:8081").build());
    BrokerResponses responses = BrokerResponses.ask(broker, NEEDS);

    assertThat(new EndpointsCheck(responses, Tls.OFF).examine())
        .singleElement()
        .satisfies(found -> {
          assertThat(found.severity()).isEqualTo(Severity.ERROR);
          assertThat(found.line()).contains("'mq_proxy' has an underscore", "alias");
        });
  }

  @ParameterizedTest
  @CsvSource({"TLS_MISMATCH,true,ERROR,--no-tls", "TLS_MISMATCH,false,ERROR,--tls"})
  void tlsMismatchIsReported(ClientFailure kind, boolean tls, Severity severity, String fix) {
    BrokerResponses responses =
        new BrokerResponses(
            List.of(new BrokerResponses.ProxyResponse("h:1", new ProbeResult.Failed<>(kind, "no"))),
            new ProbeResult.Failed<>(kind, "no"));
    assertThat(
            new EndpointsCheck(
                    responses, new Tls(tls, Optional.empty(), Optional.of(false), Endpoints.NONE))
                .examine())
        .singleElement()
        .satisfies(found -> {
          assertThat(found.severity()).isEqualTo(severity);
          assertThat(found.remedy()).startsWith(fix);
        });
  }

  @ParameterizedTest
  @CsvSource({"0,OK", "1,OK", "-1,OK", "4,WARNING", "-4,WARNING", "3600,WARNING"})
  void clockSkewIsReported(long seconds, Severity severity) {
    Instant now = Instant.parse("2026-11-30T08:00:00Z");
    assertThat(ClockCheck.evaluate(now, now.plusSeconds(seconds), now.plusMillis(5)).severity())
        .isEqualTo(severity);
  }

  /** Four days cover the broker's default of 72 hours plus up to a day until deletion. */
  @ParameterizedTest
  @CsvSource({"72,4d,OK,''", "73,4d,WARNING,set --id-retention 97h", "8760,,OK,''"})
  void brokerRetentionIsReportedOnlyBeyondALimitOnIds(
      int hours, @Nullable String limit, Severity severity, String fix) {
    ConsumerSettings settings =
        new ConsumerSettings(
            limit == null
                ? Map.of()
                : Map.of(CoreSettings.ID_RETENTION, limit, CoreSettings.INBOX_RETENTION, limit));
    BrokerConnection unused =
        BrokerConnection.of(ClientConfiguration.newBuilder().setEndpoints("127.0.0.1:1").build());
    Finding found =
        new RetentionCheck(CheckContext.of(settings, "topic", "group", unused, false, ""))
            .evaluate(new BrokerRetention("broker-a", Duration.ofHours(hours)));
    assertThat(found.severity()).isEqualTo(severity);
    assertThat(found.what()).contains("broker-a keeps messages for " + hours + " h");
    assertThat(found.remedy()).startsWith(fix);
  }

  @Test
  void messagesThatAGroupWouldSkipAreReported() {
    SkippedMessagesCheck check =
        new SkippedMessagesCheck(TestNameServers.at("127.0.0.1:9876"), NEEDS);
    assertThat(check.evaluate(0).severity()).isEqualTo(Severity.OK);
    Finding found = check.evaluate(7);
    assertThat(found.severity()).isEqualTo(Severity.NOTE);
    assertThat(found.what()).contains("would skip 7 messages");
    assertThat(found.remedy()).contains("resetOffsetByTime", "-g group -t topic -s 0");
  }

  private record FailingCheck(RuntimeException failure) implements Check {
    @Override
    public String name() {
      return "failing";
    }

    @Override
    public List<Finding> examine() {
      throw failure;
    }
  }

  @Test
  void brokerWithoutSqlFiltersStopsOnlyPullMode() {
    List<String> brokers = List.of("broker-b");

    assertThat(SqlFilterCheck.evaluate(brokers, Mode.PULL).severity()).isEqualTo(Severity.ERROR);
    assertThat(SqlFilterCheck.evaluate(brokers, Mode.PUSH).severity()).isEqualTo(Severity.WARNING);
    assertThat(SqlFilterCheck.evaluate(brokers, Mode.PUSH).line())
        .contains("broker-b", "enablePropertyFilter=true");
  }

  @Test
  void newTopicOfAConsumerGroupWarnsOfSkippedMessages() {
    CheckContext further =
        CheckContext.of(
            new ConsumerSettings(Map.of()),
            "bills",
            "shop@bills",
            BrokerConnection.of(
                ClientConfiguration.newBuilder().setEndpoints("127.0.0.1:8081").build()),
            false,
            "");

    assertThat(new StartOffsetCheck(() -> false, further).examine())
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.severity()).isEqualTo(Severity.WARNING);
          assertThat(finding.remedy()).contains("--name-server", "-g shop -t bills");
        });
  }

  @Test
  void thrownExceptionIsToldFromAnOutageWhateverItsWords() {
    Check broken = new FailingCheck(new IllegalStateException("down"));
    Check outage =
        new FailingCheck(new ProgramException(ErrorCategory.UNAVAILABLE, "the check failed: down"));

    assertThat(new Doctor(List.of(broken)).examine().failure())
        .contains(ErrorCategory.INCONCLUSIVE);
    assertThat(new Doctor(List.of(outage)).examine().failure()).contains(ErrorCategory.UNAVAILABLE);
  }
}
