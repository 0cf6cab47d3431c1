package dev.lanekeeper.localbroker;

import java.io.Closeable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;

/** A running broker. */
final class Broker implements Closeable {
  private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(20);
  private final BrokerController controller;

  private Broker(BrokerController controller) {
    this.controller = controller;
  }

  static Broker start(
      BrokerNode node, DataFolder folder, Ports ports, NameServer nameServer, ServerOptions options)
      throws Exception {
    Path store = DataFolder.createPrivate(node.store(folder));
    BrokerController controller =
        new BrokerController(
            BrokerSettings.broker(node, ports, options.deadClientTimeout()),
            Network.server(node.port()),
            Network.client(),
            BrokerSettings.store(store, options.largeFiles()),
            BrokerSettings.auth(node, store, options.credentials()));
    if (!controller.initialize()) {
      throw new RefusedException(
          ExitStatus.IO,
          String.format(
              Locale.ROOT,
              "the broker cannot load the data in %s; see %s, or delete the folder to start"
                  + " without data",
              store,
              folder.logs()));
    }
    DiskFullOverride.install(controller.getMessageStore());
    controller.start();
    createHeartbeatGroup(controller);
    register(controller, nameServer);
    return new Broker(controller);
  }

  /**
   * Creates the consumer group through which proxies share their client lists, because automatic
   * creation of consumer groups is disabled.
   */
  private static void createHeartbeatGroup(BrokerController controller) {
    SubscriptionGroupConfig group = new SubscriptionGroupConfig();
    group.setGroupName("CID_DefaultHeartBeatSyncerTopic");
    controller.getSubscriptionGroupManager().updateSubscriptionGroupConfig(group);
  }

  /**
   * Repeats the broker's registration with the NameServer until it succeeds. RocketMQ silently
   * skips the registration while the connection to the NameServer is not ready.
   */
  private static void register(BrokerController controller, NameServer nameServer)
      throws RefusedException, InterruptedException {
    String name = controller.getBrokerConfig().getBrokerName();
    boolean registered =
        Poll.until(
            REGISTRATION_TIMEOUT,
            () -> {
              if (!nameServer.hasRoute(name)) {
                controller.registerBrokerAll(true, false, true);
              }
              return nameServer.hasRoute(name);
            });
    if (!registered) {
      throw new RefusedException(
          ExitStatus.UNAVAILABLE,
          String.format(
              Locale.ROOT,
              "the broker could not register with the NameServer within %d s: see the logs in the data folder",
              REGISTRATION_TIMEOUT.toSeconds()));
    }
  }

  BrokerController controller() {
    return controller;
  }

  /**
   * Persists the broker's state. Does not call RocketMQ's full shutdown, which waits ten seconds
   * for threads that have no state to save.
   */
  @Override
  public void close() {
    controller.getConsumerOffsetManager().persist();
    controller.getConsumerOrderInfoManager().persist();
    controller.getScheduleMessageService().persist();
    controller.getTimerMessageStore().shutdown();
    controller.getMessageStore().shutdown();
  }
}
