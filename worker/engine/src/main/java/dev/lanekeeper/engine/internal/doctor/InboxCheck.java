package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.schema.Schema;
import java.util.List;

/** Reports the size and growth rate of the inbox. */
record InboxCheck(SqlDatabase database, CheckContext context) implements Check {

  @Override
  public String name() {
    return "inbox size";
  }

  @Override
  public List<Finding> examine() {
    if (new Schema(database).pending() > 0) {
      return List.of(ok("nothing yet"));
    }
    InboxSize size = InboxSize.read(database.reading(), context.consumerName());
    return List.of(ok(text(size)));
  }

  static String text(InboxSize size) {
    if (size.bytes().isEmpty()) {
      return "not known to this database";
    }
    String now = ByteText.of(size.bytes().getAsLong());
    return size.bytesPerDay().isEmpty()
        ? now
        : now + ", grew by " + ByteText.of(size.bytesPerDay().getAsLong()) + " a day";
  }
}
