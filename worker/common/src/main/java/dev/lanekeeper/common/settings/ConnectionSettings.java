package dev.lanekeeper.common.settings;

import dev.lanekeeper.common.broker.Endpoints;
import java.time.Duration;
import java.util.List;

/** Declares the settings of connections, which consumers and producers share. */
public final class ConnectionSettings {
  private static final Range<Duration> TIMEOUTS =
      new Range<>(
          "from 1ms to 24d; for PostgreSQL, 0 means no timeout",
          time -> time.toMillis() >= 1 && time.toMillis() <= Integer.MAX_VALUE);

  public static final Setting<Endpoints> NAME_SERVER =
      Setting.of("name-server", ValueType.HOSTS)
          .applicationHelp(
              "The address of a RocketMQ NameServer, or several as HOST:PORT;HOST:PORT. With a proxy that is not on loopback, set it, or write none. Pull mode needs it, and takes rocketmq.name-server by default. With it, the worker reports the backlog, and queues without an acknowledgement for longer than {invisible-time} and 3 minutes. A new consumer group then starts at the first message, not near the end of the topic. These requests use the worker's credentials and TLS settings.")
          .help(
              Section.CONSUMER_GROUP,
              "The address of a RocketMQ NameServer, or several as HOST:PORT;HOST:PORT. With a proxy that is not on loopback, set it, or write none. Pull mode needs it. With it, the worker reports the backlog, and queues without an acknowledgement for longer than {invisible-time} and 3 minutes. A new consumer group then starts at the first message, not near the end of the topic. These requests use the worker's credentials and TLS settings.");

  public static final Setting<Integer> DB_POOL_SIZE =
      Setting.of("db-pool-size", ValueType.COUNT)
          .defaultInWords("{concurrency} + 3")
          .applicationHelp("The size of the application's pool, if Lanekeeper cannot detect it.")
          .help(
              Section.RARE,
              "Keep a fixed pool of this many database connections, at least 2. By default, the pool grows to its size when needed, and shrinks again. With fewer than {concurrency} + 1, one transaction less than this number runs at the same time. Calls to other services need no connection. With several topics, their defaults are added up.");

  public static final Setting<String> SCHEMA =
      Setting.of("schema", ValueType.text("NAME"))
          .defaultInWords("the first schema in the user's search path, or the database of the URL")
          .help(
              Section.DATABASE,
              "The schema for Lanekeeper's own tables on PostgreSQL. Avoid it on MariaDB and MySQL, where it is a second database and needs {backed-up-together}. The command 'migrate' creates it. Use this option with every command. Handlers find their tables as before.");

  public static final Setting<Duration> LOCK_TIMEOUT =
      Setting.of("lock-timeout", ValueType.DURATION)
          .byDefault("5s")
          .range(TIMEOUTS)
          .help(
              Section.RARE,
              "How long to wait for a row that another worker has locked. Increase it for slow handlers.");

  public static final Setting<Duration> STATEMENT_TIMEOUT =
      Setting.of("statement-timeout", ValueType.DURATION)
          .byDefault("30s")
          .range(TIMEOUTS)
          .help(
              Section.RARE,
              "How long one SQL statement may take on a server. MySQL limits only queries.");

  public static final Setting<Duration> IDLE_IN_TRANSACTION_TIMEOUT =
      Setting.of("idle-in-transaction-timeout", ValueType.DURATION)
          .byDefault("60s")
          .range(TIMEOUTS)
          .help(
              Section.RARE,
              "How long a handler may run without an SQL statement on a server. If a worker hangs, its message group stays locked for this time. On the embedded H2, this is how long to wait for the only transaction.");

  public static final Setting<String> SESSION_TIME_ZONE =
      Setting.of("session-time-zone", ValueType.text("ZONE"))
          .byDefault("keep")
          .defaultInWords("UTC")
          .applicationHelp(
              "The time zone in which your own SQL runs: an offset such as +08:00, a name such as Asia/Shanghai, or 'keep' for the zone that server and driver choose. Lanekeeper's own times are always in UTC.")
          .help(
              Section.DATABASE,
              "The time zone in which your own SQL runs: an offset such as +08:00, a name such as Asia/Shanghai, or 'keep' for the zone that server and driver choose. Your own handler needs it on a database server, unless both that server and the JVM are in UTC. Lanekeeper's own times are always in UTC.");

  /** The settings of a database session. */
  public static final List<Setting<?>> SESSION =
      List.of(
          SCHEMA, LOCK_TIMEOUT, STATEMENT_TIMEOUT, IDLE_IN_TRANSACTION_TIMEOUT, SESSION_TIME_ZONE);

  private ConnectionSettings() {}
}
