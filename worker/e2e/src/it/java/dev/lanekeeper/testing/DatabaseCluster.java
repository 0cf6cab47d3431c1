package dev.lanekeeper.testing;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import org.jdbi.v3.core.Jdbi;

/**
 * Database servers on loopback that lose no commit in a failover. The first one takes the writes,
 * and the second is its successor. Not thread-safe.
 */
public interface DatabaseCluster extends AutoCloseable {

  /** Returns the JDBC URL of an empty database, with the addresses of all nodes. */
  String url();

  /** Stops the successor from applying the commits that it receives. */
  void holdUpSuccessor();

  void killFirstNode() throws IOException, InterruptedException;

  /** Lets the successor catch up, and waits until it accepts writes. */
  void releaseSuccessor();

  @Override
  void close();

  /** Waits until a node answers a query with true. */
  static void awaitTrue(Jdbi node, String query) {
    await()
        .atMost(Duration.ofMinutes(3))
        .ignoreExceptions()
        .until(() -> node.withHandle(handle -> handle.select(query).mapTo(boolean.class).one()));
  }
}
