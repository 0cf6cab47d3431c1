package org.apache.rocketmq.client.java.impl.consumer;

import org.apache.rocketmq.client.java.exception.InternalErrorException;
import org.apache.rocketmq.client.java.impl.ClientImpl;
import org.apache.rocketmq.shaded.com.google.common.util.concurrent.Futures;
import org.apache.rocketmq.shaded.com.google.common.util.concurrent.ListenableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * Sends a consumer's settings to the proxy again if the proxy has dropped them, which it does after
 * missed heartbeats. Without the settings, every receive call fails with a NullPointerException in
 * the proxy ({@code ReceiveMessageActivity}, 5.5.0). The RocketMQ client itself sends them only
 * every five minutes. Stateless.
 */
@NullMarked
final class SettingsRecovery {

  private SettingsRecovery() {}

  /** Returns a future with the same result as the receive call. */
  static <T> ListenableFuture<T> watch(ClientImpl client, ListenableFuture<T> receive) {
    return Futures.catchingAsync(
        receive,
        InternalErrorException.class,
        failure -> {
          if (String.valueOf(failure.getMessage()).contains("NullPointerException")) {
            client.syncSettings();
          }
          return receive;
        },
        Runnable::run);
  }
}
