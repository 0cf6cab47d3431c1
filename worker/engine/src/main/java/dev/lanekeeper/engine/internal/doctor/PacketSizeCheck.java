package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.store.sql.Dialect;
import java.util.List;

/** Checks that the database accepts a statement with the largest message that RocketMQ allows. */
record PacketSizeCheck(SqlDatabase database) implements Check {
  /** RocketMQ allows bodies of 4 MiB by default, and escaping can double their size. */
  private static final long MIN_PACKET_BYTES = 9 << 20;

  @Override
  public String name() {
    return "packet size";
  }

  @Override
  public List<Finding> examine() {
    return database.reading().withHandle(Dialect.of(database.product())::maxPacketBytes).stream()
        .mapToObj(this::finding)
        .toList();
  }

  private Finding finding(long bytes) {
    String found = "max_allowed_packet is " + bytes;
    return bytes >= MIN_PACKET_BYTES
        ? ok(found)
        : warning(
            found,
            "a larger message cannot be held, and then blocks its queue",
            "set global max_allowed_packet = 16777216, and in the server's configuration");
  }
}
