package dev.lanekeeper.producer.send;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.broker.Mqadmin;
import java.util.Locale;

/** Explains the failure of a send call, after the client has connected. */
public final class SendFailures {
  private SendFailures() {}

  /**
   * Converts a send failure into an error for the user. The error for a timeout names both the
   * RocketMQ proxy and the brokers, because either can be the cause. (At client startup, a timeout
   * indicates a problem with the proxy.)
   */
  public static ProgramException explain(ClientStart start, Throwable failure) {
    if (ClientFailure.of(failure) != ClientFailure.TIMED_OUT) {
      return start.explain(failure);
    }
    return new ProgramException(
        ErrorCategory.UNAVAILABLE,
        String.format(
            Locale.ROOT,
            "a broker of topic '%s', or the proxy %s, does not answer in time; to find the broker: %s",
            start.topic(),
            start.endpoints(),
            Mqadmin.listClusters()),
        failure);
  }
}
