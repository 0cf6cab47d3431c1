package dev.lanekeeper.localbroker;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.auth.config.AuthConfig;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.store.config.MessageStoreConfig;

/**
 * The broker's settings: small files and thread pools, no automatic creation of topics or consumer
 * groups, and no deletion of old messages.
 */
final class BrokerSettings {
  static final String BROKER_NAME = "local-broker";
  static final String CLUSTER_NAME = "DefaultCluster";
  private static final int MEBIBYTE = 1024 * 1024;
  private static final int YEAR_IN_HOURS = 365 * 24;

  private BrokerSettings() {}

  static BrokerConfig broker(BrokerNode node, Ports ports, DeadClientTimeout deadClientTimeout) {
    BrokerConfig config = new BrokerConfig();
    config.setBrokerName(node.name());
    config.setBrokerClusterName(CLUSTER_NAME);
    config.setBrokerIP1(Ports.LOOPBACK);
    config.setBrokerIP2(Ports.LOOPBACK);
    config.setListenPort(node.port());
    config.setNamesrvAddr(ports.namesrvAddress());
    config.setAutoCreateTopicEnable(false);
    config.setAutoCreateSubscriptionGroup(false);
    config.setEnablePropertyFilter(true);
    config.setRegisterNameServerPeriod((int) TimeUnit.SECONDS.toMillis(10));
    // The time without a heartbeat after which a client is considered dead. The broker needs this
    // setting because it tracks the connected clients if RocketMQ's proxy runs in LOCAL mode.
    config.setChannelExpiredTimeout(deadClientTimeout.duration().toMillis());
    config.setFlushConsumerOffsetInterval((int) TimeUnit.SECONDS.toMillis(1));
    // RocketMQ's flush thread for transaction metrics busy-waits until this interval has elapsed
    // for the first time, so keep the interval short.
    config.setTransactionMetricFlushInterval(TimeUnit.SECONDS.toMillis(1));
    // The broker rejects send requests that are queued for longer than this limit. The default of
    // 200 ms is too short for a busy development machine.
    config.setWaitTimeMillsInSendQueue(TimeUnit.SECONDS.toMillis(5));
    configureThreadPools(config);
    return config;
  }

  private static void configureThreadPools(BrokerConfig config) {
    config.setPullMessageThreadPoolNums(8);
    config.setLitePullMessageThreadPoolNums(1);
    config.setAckMessageThreadPoolNums(4);
    config.setProcessReplyMessageThreadPoolNums(1);
    config.setQueryMessageThreadPoolNums(2);
    config.setAdminBrokerThreadPoolNums(4);
    config.setClientManageThreadPoolNums(4);
    config.setConsumerManageThreadPoolNums(4);
    config.setLoadBalanceProcessorThreadPoolNums(2);
    config.setEndTransactionThreadPoolNums(1);
    config.setRecoverThreadPoolNums(2);
  }

  static MessageStoreConfig store(Path store, boolean largeFiles) {
    MessageStoreConfig config = new MessageStoreConfig();
    config.setStorePathRootDir(store.toString());
    if (!largeFiles) {
      config.setMappedFileSizeCommitLog(16 * MEBIBYTE);
      config.setMappedFileSizeConsumeQueue(20 * 1_000);
      config.setMaxHashSlotNum(1_000);
      config.setMaxIndexNum(4_000);
    }
    config.setMappedFileSizeTimerLog(MEBIBYTE);
    config.setEnableCompaction(false);
    // Flush RocketMQ's timer wheel (its index of delayed messages) rarely, because each flush
    // compares all 37 MiB of it with the copy on disk.
    config.setTimerFlushIntervalMs((int) TimeUnit.MINUTES.toMillis(1));
    config.setFileReservedTime(YEAR_IN_HOURS);
    config.setCleanFileForciblyEnable(false);
    return config;
  }

  static AuthConfig auth(BrokerNode node, Path store, Optional<Credentials> credentials) {
    AuthConfig config = new AuthConfig();
    // The name of the broker's authentication configuration must differ from the proxy's, because
    // RocketMQ caches its providers of user accounts by this name.
    config.setConfigName(node.name() + "-broker");
    config.setClusterName(CLUSTER_NAME);
    config.setAuthConfigPath(store.resolve("config").toString());
    credentials.ifPresent(user -> enableAuthentication(config, user));
    return config;
  }

  private static void enableAuthentication(AuthConfig config, Credentials credentials) {
    config.setAuthenticationEnabled(true);
    config.setAuthenticationMetadataProvider(SingleUserProvider.class.getName());
    config.setInitAuthenticationUser(credentials.asUser());
    config.setInnerClientAuthenticationCredentials(credentials.asInnerClient());
  }
}
