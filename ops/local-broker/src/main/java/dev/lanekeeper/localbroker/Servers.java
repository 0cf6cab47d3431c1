package dev.lanekeeper.localbroker;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.MQVersion;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/**
 * Starts NameServer, brokers and proxy in dependency order, and closes them in reverse order.
 * {@link #close} is idempotent, and another thread may call it during startup.
 */
final class Servers implements Closeable {
  private final Deque<Closeable> started = new ArrayDeque<>();
  private boolean closed;

  Catalog start(DataFolder folder, Ports ports, ServerOptions options) throws Exception {
    add(folder);
    announceVersion();
    ProtocolHeaderScanFilter.install();
    ServerTls.configure(folder, options.tls());
    NameServer nameServer = NameServer.start(ports);
    List<Broker> brokers = new ArrayList<>();
    for (BrokerNode node : ports.brokers()) {
      brokers.add(add(Broker.start(node, folder, ports, nameServer, options)));
    }
    List<BrokerController> controllers = brokers.stream().map(Broker::controller).toList();
    if (options.mode() == ProxyMode.NONE) {
      return new Catalog(controllers, Optional.empty());
    }

    Proxy proxy = add(Proxy.start(folder, ports, brokers.getFirst(), options));
    return new Catalog(controllers, Optional.of(new ProxyRouteWaiter(proxy.processor(), ports)));
  }

  /**
   * Sets the protocol version. Otherwise the NameServer assumes that the broker is older than
   * 3.0.11, and ignores its topics.
   */
  private static void announceVersion() {
    System.setProperty(
        RemotingCommand.REMOTING_VERSION_KEY, Integer.toString(MQVersion.CURRENT_VERSION));
  }

  private synchronized <T extends Closeable> T add(T server) throws Exception {
    if (closed) {
      server.close();
      throw new RefusedException(ExitStatus.UNAVAILABLE, "stopped while starting");
    }
    started.push(server);
    return server;
  }

  @Override
  public synchronized void close() throws IOException {
    closed = true;
    while (!started.isEmpty()) {
      started.pop().close();
    }
  }
}
