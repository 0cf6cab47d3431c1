package dev.lanekeeper.worker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.ReceiveLinger;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.receive.ReceiveSettings;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.settings.DrainTime;
import dev.lanekeeper.engine.internal.runtime.OutboxSettings;
import dev.lanekeeper.outbox.RelaySettings;
import dev.lanekeeper.program.settings.DurationConverter;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Invalid settings are refused at startup instead of causing an obscure failure later. */
class BoundsTest {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

  /** Servers before 5.4.0 limit both names together to 119 characters, which doctor reports. */
  @Test
  void namesUpToTheLimitsOfCurrentServersAreAccepted() {
    assertThat(receive("--topic", "t".repeat(127), "--group", "g".repeat(120)).topic())
        .hasSize(127);
    assertRefused(() -> receive("--topic", "t".repeat(128)), "--topic has to be 1 to 127 letters");
    assertRefused(() -> receive("--group", "g".repeat(121)), "--group has to be 1 to 120 letters");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "with space", "schräg", "a:b", "%RETRY%x"})
  void namesThatAreInvalidInRocketMqAreRefused(String name) {
    assertRefused(() -> receive("--topic", name), "--topic has to be 1 to 127 letters");
    assertRefused(() -> receive("--group", name), "--group has to be 1 to 120 letters");
  }

  /** A limit of 0 or -1 never means "no limit". */
  @ParameterizedTest
  @ValueSource(strings = {"0", "-1"})
  void fewerThanOneAttemptIsRefused(String attempts) {
    ConsumerSettings process = parse(new ProcessOptions(), "--max-attempts=" + attempts);
    assertRefused(process::checkProcessing, "at least 1 attempt is needed, not " + attempts);
  }

  @ParameterizedTest
  @CsvSource({"simple, 3s, 7, 5", "simple, 6900ms, 7, 5", "push, 9s, 10, 8"})
  void drainTimeoutShorterThanAReceiveIsRefused(
      String mode, String timeout, int minSeconds, int receive) {

    ConsumerSettings tooShort = shutdownSettings(mode, "--drain-timeout=" + timeout);
    assertRefused(
        () -> tooShort.drainTime(REQUEST_TIMEOUT),
        "--drain-timeout has to be at least %ds in this mode: a receive can take %ds"
            .formatted(minSeconds, receive));
    ConsumerSettings enough = shutdownSettings(mode, "--drain-timeout=" + minSeconds + "s");
    assertThat(enough.drainTime(REQUEST_TIMEOUT).work())
        .isGreaterThanOrEqualTo(Duration.ofSeconds(receive));
  }

  @ParameterizedTest
  @CsvSource({
    "--defer-after, soon",
    "--max-rate, 0",
    "--max-rate, NaN",
    "--max-deferred, 0",
    "--handler-timeout, 0s"
  })
  void invalidLimitOfTheLanesIsRefused(String option, String value) {
    assertThatThrownBy(() -> receive(option, value)).hasMessageContaining(option + " has to be");
  }

  @ParameterizedTest
  @CsvSource({"simple, 7", "push, 10"})
  void shortestDrainTimeoutIsAccepted(String mode, int drain) {
    ConsumerSettings settings =
        new ConsumerSettings(
            Map.of(CoreSettings.MODE, mode, CoreSettings.DRAIN_TIMEOUT, drain + "s"));

    assertThat(settings.drainTime(REQUEST_TIMEOUT).total()).hasSeconds(drain);
  }

  @Test
  void invisibleTimeAppliesToPushMode() {
    ConsumerSettings settings =
        new ConsumerSettings(Map.of(CoreSettings.MODE, "push", CoreSettings.INVISIBLE_TIME, "17s"));

    assertThat(settings.receiving("orders", "shop").invisibleTime()).hasSeconds(17);
  }

  @Test
  void defaultDrainTimeoutFollowsTheRequestTimeout() {
    Duration requestTimeout = Duration.ofSeconds(30);

    assertThat(shutdownSettings("push").drainTime(requestTimeout).total()).hasSeconds(40);
    assertRefused(
        () -> shutdownSettings("push", "--drain-timeout=30s").drainTime(requestTimeout),
        "at least 40s");
  }

  @Test
  void configuredClaimOfTheRelayReplacesTheDefault() {
    ConsumerSettings configured = new ConsumerSettings(Map.of(RelaySettings.RELAY_LEASE, "1m"));

    assertThat(new OutboxSettings(new ConsumerSettings(Map.of())).relay("orders").claimDuration())
        .hasSeconds(10);
    assertThat(new OutboxSettings(configured).relay("orders").claimDuration()).hasMinutes(1);
  }

  @Test
  void defaultClaimOfTheRelayOutlastsSlowRequests() {
    OutboxSettings defaults = new OutboxSettings(new ConsumerSettings(Map.of()));

    assertThat(defaults.relay("orders", REQUEST_TIMEOUT).claimDuration()).hasSeconds(10);
    assertThat(defaults.relay("orders", Duration.ofSeconds(6)).claimDuration()).hasSeconds(18);
    assertThat(defaults.relay("orders", Duration.ofSeconds(15)).claimDuration()).hasSeconds(30);
  }

  @Test
  void defaultClaimOfTheRelayFollowsItsPollInterval() {
    assertThat(
            new OutboxSettings(new ConsumerSettings(Map.of(RelaySettings.RELAY_POLL, "1m")))
                .relay("orders")
                .claimDuration())
        .hasMinutes(3);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "0ms, 0", "20ms, 20", "100ms, 100"})
  void givenLingerAlsoLimitsTheWaitOfSaturatedProcessors(String value, int millis) {
    Duration limit = Duration.ofMillis(millis);

    assertThat(receive("--receive-linger", value).linger())
        .isEqualTo(new ReceiveLinger.Intervals(limit, limit));
  }

  @Test
  void defaultLingerFollowsTheLoad() {
    assertThat(receive().linger()).isEqualTo(ReceiveLinger.Intervals.DEFAULT);
  }

  @Test
  void longLingerIsRefused() {
    assertRefused(
        () -> receive("--receive-linger=101ms"), "--receive-linger has to be from 0ms to 100ms");
  }

  @Test
  void receiveSizeIsFixedOnlyIfConfigured() {
    assertThat(receive().receiveSize()).isEmpty();
    assertThat(receive("--receive-batch=2").receiveSize()).hasValue(2);
  }

  @Test
  void partOfTheDrainTimeoutIsReservedForDisconnecting() {
    assertThat(shutdownSettings("push").drainTime(REQUEST_TIMEOUT))
        .isEqualTo(new DrainTime(Duration.ofSeconds(25), Duration.ofSeconds(5)));
    assertThat(parse(new LifecycleOptions(), "--drain-timeout=10s").drainTime(REQUEST_TIMEOUT))
        .isEqualTo(new DrainTime(Duration.ofSeconds(8), Duration.ofSeconds(2)));
  }

  private static ConsumerSettings shutdownSettings(String mode, String... arguments) {
    return parse(new LifecycleOptions(), arguments).withDefault(CoreSettings.MODE, mode);
  }

  private static ReceiveSettings receive(String... arguments) {
    ReceiveOptions options = new ReceiveOptions();
    ConsumerSettings settings = parse(options, arguments);
    String topic = options.topics(settings, new HandlerOptions(), Optional.empty()).get(0).topic();
    settings.check(topic, options.group(), REQUEST_TIMEOUT);
    return settings.receiving(topic, options.group());
  }

  static ConsumerSettings parse(Object options, String... arguments) {
    CommandLine line =
        new CommandLine(options)
            .setCaseInsensitiveEnumValuesAllowed(true)
            .registerConverter(Duration.class, new DurationConverter());
    line.parseArgs(arguments);
    return TopicSettings.common(line.getCommandSpec());
  }

  private static void assertRefused(ThrowingCallable call, String part) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            ProgramException.class,
            failure -> assertThat(failure.category()).isEqualTo(ErrorCategory.USAGE))
        .hasMessageContaining(part);
  }
}
