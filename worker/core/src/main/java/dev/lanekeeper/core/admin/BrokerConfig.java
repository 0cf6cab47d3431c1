package dev.lanekeeper.core.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * The version of a broker, and those of its settings that affect a worker. Immutable.
 *
 * @param version such as 5.3.3, or "unknown"
 * @param retention how long the broker keeps messages
 * @param authorizes whether the broker checks the rights of users itself
 * @param resetsOffsets whether the broker resets offsets itself, instead of asking its clients to
 * @param createsGroups whether the broker creates a missing consumer group when it is first used
 * @param allowsSqlFilters whether consumers may filter with SQL92
 * @param durability what the broker does with a message before it confirms it
 */
public record BrokerConfig(
    String version,
    Duration retention,
    boolean authorizes,
    boolean resetsOffsets,
    boolean createsGroups,
    boolean allowsSqlFilters,
    BrokerDurability durability) {
  private static final int GET_BROKER_CONFIG = 26;
  private static final int ORDINAL_OF_5_0_0 = 413;

  static BrokerConfig read(RemotingConnection connection) throws IOException {
    RemotingConnection.Response response =
        Brokers.requireSuccess(connection.request(GET_BROKER_CONFIG, Map.of()));
    Properties settings = new Properties();
    settings.load(new StringReader(new String(response.body(), UTF_8)));
    return new BrokerConfig(
        versionName(response.version()),
        retention(settings),
        Boolean.parseBoolean(settings.getProperty("authorizationEnabled")),
        Boolean.parseBoolean(settings.getProperty("useServerSideResetOffset")),
        Boolean.parseBoolean(settings.getProperty("autoCreateSubscriptionGroup")),
        Boolean.parseBoolean(settings.getProperty("enablePropertyFilter")),
        BrokerDurability.of(settings));
  }

  /**
   * Reads the settings; empty if the user lacks the right. They contain the broker's own
   * credentials, so no repair may depend on them.
   */
  public static Optional<BrokerConfig> readIfAllowed(RemotingConnection connection)
      throws IOException {
    try {
      return Optional.of(read(connection));
    } catch (IOException failure) {
      if (Brokers.lacksRight(failure)) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  /**
   * Converts an ordinal of RocketMQ's {@code MQVersion} enum to a version such as 5.3.3. The enum
   * has two constants, a snapshot and a release, for each version from 4.0.0 to 5.9.9.
   */
  static String versionName(int ordinal) {
    int release = 500 + Math.floorDiv(ordinal - ORDINAL_OF_5_0_0 + 1, 2);
    return release < 400 || release > 599
        ? "unknown"
        : release / 100 + "." + release / 10 % 10 + "." + release % 10;
  }

  private static Duration retention(Properties settings) throws IOException {
    String hours = settings.getProperty("fileReservedTime", "").strip();
    try {
      return Duration.ofHours(Long.parseLong(hours));
    } catch (NumberFormatException malformed) {
      throw new IOException(
          "fileReservedTime is \"" + hours + "\", not a number of hours", malformed);
    }
  }
}
