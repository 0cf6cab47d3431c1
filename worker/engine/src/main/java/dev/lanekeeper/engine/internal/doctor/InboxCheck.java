package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.output.ByteText;
import dev.lanekeeper.engine.internal.schema.Schema;
import java.util.List;

/** Reports the size and growth rate of the inbox. */
final class InboxCheck implements Check {
  private final SqlDatabase database;
  private final CheckContext context;

  InboxCheck(SqlDatabase database, CheckContext context) {
    this.database = database;
    this.context = context;
  }

  @Override
  public String name() {
    return "inbox size";
  }

  @Override
  public List<Finding> examine() {
    if (new Schema(database).pending() > 0) {
      return List.of(Finding.ok(name(), "nothing yet"));
    }
    InboxSize size = InboxSize.read(database.reading(), context.consumerGroup());
    return List.of(Finding.ok(name(), text(size)));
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
