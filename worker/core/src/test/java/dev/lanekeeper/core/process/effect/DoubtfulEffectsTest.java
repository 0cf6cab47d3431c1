package dev.lanekeeper.core.process.effect;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.api.TryAgainException;
import dev.lanekeeper.api.UnknownOutcomeException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.process.ProcessListener;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A handler claims that its call had no effect, although it has timed out. */
class DoubtfulEffectsTest {
  static Stream<Arguments> claims() {
    Exception timeout = new HttpTimeoutException("request timed out");
    return Stream.of(
        arguments("PARK", down(timeout), true, "failed 1"),
        arguments(
            "AUTO", down(new UncheckedIOException(new SocketTimeoutException())), true, "failed 1"),
        arguments(
            "RECONCILE",
            new TryAgainException("slow", null, new TimeoutException()),
            true,
            "failed 1"),
        arguments("PARK", new RejectedMessageException("slow", timeout), true, "failed 1"),
        arguments("AGAIN", down(timeout), false, "failed 1"),
        arguments("PARK", down(new ConnectException()), false, "failed 1"),
        arguments("PARK", down(new HttpConnectTimeoutException("")), false, "failed 1"),
        arguments("PARK", down(new SocketTimeoutException("Connect timed out")), false, "failed 1"),
        arguments("PARK", new UnknownOutcomeException("slow", null, timeout), false, "unknown 2"));
  }

  @ParameterizedTest
  @MethodSource("claims")
  void claimIsReportedButKeepsItsMeaning(
      OnUnknownEffect policy, RuntimeException failure, boolean isDoubtful, String state)
      throws SQLException {
    try (EffectFixture effects = new EffectFixture(DatabaseProduct.H2)) {
      AtomicBoolean isReported = new AtomicBoolean();
      effects.policy(policy);
      effects.caller().failure = Optional.of(failure);
      effects
          .processing()
          .observe(
              new ProcessListener() {
                @Override
                public void effectDoubtful(Message message, Throwable claim) {
                  isReported.set(true);
                }
              });

      effects.processing().process(sequenced("A", 1));

      assertThat(isReported.get()).isEqualTo(isDoubtful);
      assertThat(effects.states()).containsExactly(state);
    }
  }

  private static EnvironmentException down(Exception cause) {
    return new EnvironmentException("down", cause);
  }
}
