package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.settings.ConnectionSettings;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.core.schema.SchemaPart;
import java.util.List;
import java.util.stream.Collectors;

/** Checks that the schema is current and complete. */
record SchemaCheck(SqlDatabase database, CheckContext context) implements Check {

  @Override
  public String name() {
    return "schema";
  }

  @Override
  public List<Finding> examine() {
    Schema schema = new Schema(database);
    int pending = schema.pending();
    if (pending > 0 && !schema.isNewer()) {
      return List.of(notMigrated(schema, pending));
    }
    try {
      schema.requireCurrent();
    } catch (ProgramException other) {
      return List.of(
          error(
              other.phrase(),
              "statements of another version may damage the data",
              "use the worker.jar that belongs to the schema"));
    }
    List<SchemaPart> missing = schema.missing();
    return List.of(
        missing.isEmpty()
            ? ok(
                (schema.isNewer() ? "newer and compatible, " : "current, ")
                    + schema.describeLocation())
            : incomplete(schema, missing));
  }

  private Finding notMigrated(Schema schema, int pending) {
    String what = "the schema lacks " + CountText.of(pending, "migration");
    String why = "the worker's statements need them";
    List<String> others = schema.otherSchemas();
    if (!others.isEmpty()) {
      return error(
          what + "; schema " + String.join(", ", others) + " has tables of Lanekeeper",
          why,
          Phrase.format("add %s %s", ConnectionSettings.SCHEMA, others.getFirst()));
    }
    return context.migrates()
        ? note(what, why, "'run' applies them automatically here")
        : error(what, why, "java -jar worker.jar migrate " + context.databaseFlags());
  }

  private Finding incomplete(Schema schema, List<SchemaPart> missing) {
    String what =
        "missing "
            + schema.describeLocation()
            + ": "
            + missing.stream().map(SchemaPart::toString).collect(Collectors.joining(", "));
    String remedy = "restore the database, or create them as the migrations in sql/ do";
    return missing.stream().allMatch(part -> part.kind() == SchemaPart.Kind.INDEX)
        ? warning(what, "statements get slower with each message", remedy)
        : error(what, "no message can be processed safely", remedy);
  }
}
