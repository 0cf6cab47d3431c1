package dev.lanekeeper.localbroker;

/**
 * Sets the system properties for RocketMQ's folders. This must happen before any RocketMQ class is
 * initialized, because several classes cache the values in static fields.
 */
final class SystemProperties {
  private SystemProperties() {}

  static void set(DataFolder folder, String logLevel) {
    String home = folder.path().toString();
    System.setProperty("user.home", home);
    System.setProperty("rocketmq.home.dir", home);
    System.setProperty("RMQ_PROXY_HOME", home);
    System.setProperty("com.rocketmq.proxy.configPath", folder.proxySettings().toString());
    System.setProperty(
        "rmq.logback.configurationFile", "dev/lanekeeper/localbroker/rocketmq-logback.xml");
    System.setProperty("lanekeeper.broker.logs", folder.logs().toString());
    System.setProperty("lanekeeper.broker.log.level", logLevel);
    // Make Netty allocate buffer chunks of 256 KiB instead of 4 MiB for every thread that does
    // I/O.
    System.setProperty("io.netty.allocator.maxOrder", "5");
    System.setProperty("io.grpc.netty.shaded.io.netty.allocator.maxOrder", "5");
  }
}
