package dev.lanekeeper.common.broker;

import java.lang.reflect.Field;
import java.util.concurrent.ThreadPoolExecutor;
import org.apache.rocketmq.client.java.impl.ClientImpl;
import org.apache.rocketmq.client.java.impl.ClientManagerImpl;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the thread pools of network clients. By default, each pool has a thread for every core,
 * and its threads never end. They only pass on responses, so a few are enough. Stateless.
 */
public final class ClientThreads {
  private static final Logger log = LoggerFactory.getLogger(ClientThreads.class);
  private static final int MAX_PER_POOL = 4;

  private static final String EVENT_LOOP_THREADS =
      "org.apache.rocketmq.shaded.io.grpc.netty.shaded.io.netty.eventLoopThreads";

  private ClientThreads() {}

  /** Returns the size for a pool that would otherwise follow the number of cores. */
  public static int poolSize() {
    return Math.min(MAX_PER_POOL, Runtime.getRuntime().availableProcessors());
  }

  /**
   * Limits the event loops that all gRPC clients of the process share. Only a program may call
   * this, before its first client.
   */
  public static void limitEventLoops() {
    System.getProperties().putIfAbsent(EVENT_LOOP_THREADS, Integer.toString(poolSize()));
  }

  /** Limits the pools of a gRPC client before its start. Version 5.2.2 has no setting for them. */
  static void limit(ClientImpl client) {
    limitPool(client.getScheduler());
    limitField(ClientImpl.class, client, "clientCallbackExecutor");
    limitField(ClientManagerImpl.class, client.getClientManager(), "asyncWorker");
  }

  private static void limitField(Class<?> declaringClass, Object owner, String name) {
    try {
      Field field = declaringClass.getDeclaredField(name);
      field.setAccessible(true);
      limitPool(field.get(owner));
    } catch (ReflectiveOperationException otherVersion) {
      log.debug("the pool {} of this RocketMQ client keeps its size", name, otherVersion);
    }
  }

  /** Shrinks an executor if it is a pool with too many threads. */
  public static void limitPool(Object executor) {
    if (executor instanceof ThreadPoolExecutor pool && pool.getCorePoolSize() > MAX_PER_POOL) {
      pool.setCorePoolSize(MAX_PER_POOL);
      pool.setMaximumPoolSize(MAX_PER_POOL);
    }
  }
}
