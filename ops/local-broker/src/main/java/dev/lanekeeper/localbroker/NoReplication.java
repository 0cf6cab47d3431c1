package dev.lanekeeper.localbroker;

import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.ha.DefaultHAService;

/**
 * Disables replication, because RocketMQ would open the replication port on all network interfaces.
 * RocketMQ loads this class through META-INF/service.
 */
public final class NoReplication extends DefaultHAService {
  @Override
  public void init(DefaultMessageStore store) {
    this.defaultMessageStore = store;
  }

  @Override
  public void start() {
    // No replica will ever connect.
  }

  @Override
  public void shutdown() {
    // Nothing was started.
  }
}
