package dev.lanekeeper.worker.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramException;
import dev.lanekeeper.program.broker.Answer;
import dev.lanekeeper.program.broker.ClientFailure;
import dev.lanekeeper.program.broker.GroupSettings;
import dev.lanekeeper.program.broker.NameServers;
import dev.lanekeeper.program.broker.TopicRoute;
import dev.lanekeeper.worker.backlog.TopicReader.Kept;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoctorTest {
  static final Needs NEEDS =
      new Needs(
          "topic",
          "group",
          false,
          true,
          16,
          19,
          5,
          Duration.ofSeconds(30),
          Duration.ofSeconds(5),
          Duration.ofSeconds(30),
          false,
          "--db 'url'",
          Optional.of(Duration.ofDays(4)),
          Optional.empty());

  @Test
  void failingCheckDoesNotHideOtherFindings() {
    Diagnosis diagnosis =
        new Doctor(
                List.of(
                    new FailingCheck(new IllegalStateException("odd")),
                    new FailingCheck(new ProgramException(ExitCode.UNAVAILABLE, "away")),
                    new InvisibleTimeCheck(NEEDS)))
            .examine();
    assertThat(diagnosis.findings())
        .extracting(Finding::severity)
        .containsExactly(Severity.UNREACHABLE, Severity.UNREACHABLE, Severity.OK);
    assertThat(diagnosis.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
  }

  @Test
  void errorTakesPrecedenceOverUnreachable() {
    Finding unreachable = Finding.unreachable("a", "away", "", "");
    Finding unsafe = Finding.error("b", "unsafe", "", "");
    Diagnosis diagnosis = new Diagnosis(List.of(unreachable, unsafe));
    assertThat(diagnosis.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
    assertThat(diagnosis.obstacle()).contains(unsafe);
    assertThat(new Diagnosis(List.of(Finding.warning("c", "so so", "", ""))).exitCode())
        .isEqualTo(ExitCode.OK);
  }

  @ParameterizedTest
  @CsvSource({"REFUSED,UNREACHABLE", "BROKER_ERROR,UNREACHABLE", "UNAUTHORIZED,NOTE"})
  void topicAndGroupChecksDoNotPassWithoutABrokerResponse(ClientFailure kind, Severity severity) {
    BrokerAnswers answers =
        new BrokerAnswers(
            List.of(new BrokerAnswers.ProxyResponse("h:1", new Answer.Failed<>(kind, "no"))),
            new Answer.Failed<>(kind, "no"));
    assertThat(new TopicCheck(answers, NEEDS).examine())
        .singleElement()
        .extracting(Finding::severity)
        .isEqualTo(severity);
    assertThat(new GroupCheck(answers, NEEDS, () -> false).examine())
        .singleElement()
        .extracting(Finding::severity)
        .isEqualTo(severity);
  }

  @Test
  void refusedCredentialsAreReported() {
    BrokerAnswers answers =
        new BrokerAnswers(
            List.of(
                new BrokerAnswers.ProxyResponse(
                    "h:1", new Answer.Failed<>(ClientFailure.UNAUTHORIZED, "no"))),
            new Answer.Failed<>(ClientFailure.UNAUTHORIZED, "no"));
    assertThat(new CredentialsCheck(answers, NEEDS, true).examine())
        .singleElement()
        .satisfies(
            found -> {
              assertThat(found.severity()).isEqualTo(Severity.ERROR);
              assertThat(found.mend()).contains("LANEKEEPER_ACCESS_KEY", "Topic:topic,Group:group");
            });
    assertThat(new CredentialsCheck(answers, NEEDS, false).examine())
        .singleElement()
        .satisfies(
            found -> {
              assertThat(found.severity()).isEqualTo(Severity.ERROR);
              assertThat(found.what()).contains("requires credentials, and none are set");
              assertThat(found.mend()).contains("LANEKEEPER_ACCESS_KEY").doesNotContain("mqadmin");
            });
  }

  /** The same errors occur while the only broker is down, so a supervisor must retry. */
  @Test
  void unknownTopicAndGroupCountAsUnavailable() {
    BrokerAnswers answers =
        new BrokerAnswers(
            List.of(
                new BrokerAnswers.ProxyResponse(
                    "h:1", new Answer.Failed<>(ClientFailure.TOPIC_NOT_FOUND, "no"))),
            new Answer.Failed<>(ClientFailure.STREAM_COMPLETED, "no"));
    assertThat(
            new Doctor(
                    List.of(
                        new TopicCheck(answers, NEEDS),
                        new GroupCheck(answers, NEEDS, () -> false)))
                .examine()
                .exitCode())
        .isEqualTo(ExitCode.UNAVAILABLE);
  }

  /** A proxy that has lost its broker still knows the topic for a while. */
  @ParameterizedTest
  @CsvSource({"false,ERROR", "true,UNREACHABLE"})
  void missingGroupCountsAsUnreachableIfItHasReceivedBefore(
      boolean receivedBefore, Severity severity) {
    TopicRoute route = new TopicRoute(16, Map.of("a", 1), Set.of("FIFO"), "h:1");
    BrokerAnswers answers =
        new BrokerAnswers(
            List.of(new BrokerAnswers.ProxyResponse("h:1", new Answer.Given<>(route))),
            new Answer.Failed<>(ClientFailure.CONSUMER_GROUP_NOT_FOUND, "no"));
    assertThat(new GroupCheck(answers, NEEDS, () -> receivedBefore).examine())
        .singleElement()
        .satisfies(
            found -> {
              assertThat(found.severity()).isEqualTo(severity);
              assertThat(found.mend()).contains("mqadmin updateSubGroup");
            });
  }

  @Test
  void fixForAnUnorderedTopicIsANewTopic() {
    TopicRoute route = new TopicRoute(48, Map.of("a", 1), Set.of("DELAY"), "h:1");
    BrokerAnswers answers =
        new BrokerAnswers(
            List.of(new BrokerAnswers.ProxyResponse("h:1", new Answer.Given<>(route))),
            new Answer.Given<>(new GroupSettings(true, 10_000)));
    assertThat(new TopicCheck(answers, NEEDS).examine())
        .singleElement()
        .satisfies(
            found ->
                assertThat(found.mend())
                    .endsWith("-t NEW_TOPIC -r 16 -w 16 -a +message.type=FIFO"));
  }

  @Test
  void tlsFindingMentionsTheUncheckedCertificate() {
    BrokerAnswers answers =
        new BrokerAnswers(
            List.of(
                new BrokerAnswers.ProxyResponse(
                    "h:1", new Answer.Failed<>(ClientFailure.TOPIC_NOT_FOUND, "no"))),
            new Answer.Failed<>(ClientFailure.TOPIC_NOT_FOUND, "no"));
    assertThat(new EndpointsCheck(answers, true).examine())
        .singleElement()
        .satisfies(
            found ->
                assertThat(found.what())
                    .isEqualTo("h:1 answers, with TLS, whose certificate is not checked"));
  }

  @ParameterizedTest
  @CsvSource({"TLS_MISMATCH,true,ERROR,--no-tls", "TLS_MISMATCH,false,ERROR,--tls"})
  void tlsMismatchIsReported(ClientFailure kind, boolean tls, Severity severity, String fix) {
    BrokerAnswers answers =
        new BrokerAnswers(
            List.of(new BrokerAnswers.ProxyResponse("h:1", new Answer.Failed<>(kind, "no"))),
            new Answer.Failed<>(kind, "no"));
    assertThat(new EndpointsCheck(answers, tls).examine())
        .singleElement()
        .satisfies(
            found -> {
              assertThat(found.severity()).isEqualTo(severity);
              assertThat(found.mend()).startsWith(fix);
            });
  }

  @ParameterizedTest
  @CsvSource({
    "5.0.6,ERROR",
    "5.0.7,WARNING",
    "5.0.8,WARNING",
    "5.1.0,OK",
    "5.2.2,OK",
    "unknown,NOTE"
  })
  void clientsWithKnownBugsAreReported(String version, Severity severity) {
    assertThat(VersionsCheck.client(version).severity()).isEqualTo(severity);
  }

  @ParameterizedTest
  @CsvSource({"0,OK", "1,OK", "-1,OK", "4,WARNING", "-4,WARNING", "3600,WARNING"})
  void clockSkewIsReported(long seconds, Severity severity) {
    Instant now = Instant.parse("2026-11-30T08:00:00Z");
    assertThat(ClockCheck.evaluate(now, now.plusSeconds(seconds), now.plusMillis(5)).severity())
        .isEqualTo(severity);
  }

  @Test
  void invisibleTimeBelowTheStatementTimeoutIsReported() {
    Needs tight =
        new Needs(
            "topic",
            "group",
            false,
            true,
            16,
            19,
            5,
            Duration.ofSeconds(10),
            Duration.ofSeconds(5),
            Duration.ofSeconds(30),
            false,
            "--db 'url'",
            Optional.of(Duration.ofDays(4)),
            Optional.empty());
    assertThat(new InvisibleTimeCheck(tight).examine())
        .singleElement()
        .satisfies(
            found -> {
              assertThat(found.severity()).isEqualTo(Severity.WARNING);
              assertThat(found.mend()).isEqualTo("--invisible-time 30s");
            });
  }

  /**
   * The four-day horizon covers the broker's default of 72 hours plus up to a day until deletion.
   */
  @ParameterizedTest
  @CsvSource({"72,OK,''", "48,OK,''", "73,WARNING,--redelivery-horizon 97h --inbox-retention 97h"})
  void brokerRetentionBeyondTheRedeliveryHorizonIsReported(
      int hours, Severity severity, String fix) {
    Finding found =
        new RetentionCheck(NEEDS).evaluate(new Kept("broker-a", Duration.ofHours(hours)));
    assertThat(found.severity()).isEqualTo(severity);
    assertThat(found.what()).contains("broker-a keeps messages for " + hours + " h");
    assertThat(found.mend()).startsWith(fix);
  }

  @Test
  void messagesThatAGroupWouldSkipAreReported() {
    SkippedMessagesCheck check =
        new SkippedMessagesCheck(NameServers.parse("127.0.0.1:9876"), NEEDS);
    assertThat(check.evaluate(0).severity()).isEqualTo(Severity.OK);
    Finding found = check.evaluate(7);
    assertThat(found.severity()).isEqualTo(Severity.NOTE);
    assertThat(found.what()).contains("would skip 7 messages");
    assertThat(found.mend()).contains("resetOffsetByTime", "-g group -t topic -s 0");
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
}
