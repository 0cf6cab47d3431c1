package dev.lanekeeper.localbroker;

import java.util.Optional;
import org.apache.rocketmq.remoting.common.TlsMode;

/**
 * The user's settings for proxy and broker. Immutable.
 *
 * @param maxMessageSize the maximum size of a body, in bytes
 * @param batchAck whether the proxy forwards acknowledgements in batches
 * @param largeFiles whether the store has RocketMQ's default file sizes
 * @param tls whether TLS is optional, required or disabled
 * @param credentials the user who must sign requests; empty to disable authentication
 */
record ServerOptions(
    ProxyMode mode,
    DeadClientTimeout deadClientTimeout,
    int maxMessageSize,
    boolean batchAck,
    boolean largeFiles,
    TlsMode tls,
    Optional<Credentials> credentials) {}
