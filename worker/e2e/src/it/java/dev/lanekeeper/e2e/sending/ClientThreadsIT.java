package dev.lanekeeper.e2e.sending;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.broker.AnnouncedAddress;
import dev.lanekeeper.common.broker.ProxyChannels;
import dev.lanekeeper.testing.ClosedPort;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadPoolExecutor;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.java.impl.ClientImpl;
import org.apache.rocketmq.client.java.impl.ClientManagerImpl;
import org.apache.rocketmq.client.java.impl.producer.OrderedProducer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/** The thread pools of RocketMQ's gRPC client do not grow with the host's cores. */
@Tag("long")
class ClientThreadsIT {
  private static final int CORES = 192;

  @Test
  void startShrinksThePoolsOfALargeHost() throws Exception {
    try (ClosedPort proxy = new ClosedPort()) {
      ClientConfiguration configuration =
          ClientConfiguration.newBuilder()
              .setEndpoints(proxy.address())
              .enableSsl(false)
              .setMaxStartupAttempts(1)
              .build();
      ClientImpl client =
          ReflectionSupport.newInstance(OrderedProducer.class, configuration, "ledger");
      List<ThreadPoolExecutor> pools = new ArrayList<>(poolsOf(ClientImpl.class, client));
      pools.addAll(poolsOf(ClientManagerImpl.class, client.getClientManager()));
      for (ThreadPoolExecutor pool : pools) {
        pool.setMaximumPoolSize(Integer.MAX_VALUE);
        pool.setCorePoolSize(CORES);
      }

      assertThatThrownBy(() -> ProxyChannels.start(client, new AnnouncedAddress()))
          .isInstanceOf(IllegalStateException.class);

      assertThat(pools).extracting(ThreadPoolExecutor::getCorePoolSize).containsExactly(4, 4, 4);
      pools.forEach(ThreadPoolExecutor::shutdownNow);
    }
  }

  /** Returns all pools except the one that always has a single thread. */
  private static List<ThreadPoolExecutor> poolsOf(Class<?> type, Object owner)
      throws IllegalAccessException {
    List<ThreadPoolExecutor> pools = new ArrayList<>();
    for (Field field : type.getDeclaredFields()) {
      if (field.trySetAccessible()
          && field.get(owner) instanceof ThreadPoolExecutor pool
          && !field.getName().equals("telemetryCommandExecutor")) {
        pools.add(pool);
      }
    }
    return pools;
  }
}
