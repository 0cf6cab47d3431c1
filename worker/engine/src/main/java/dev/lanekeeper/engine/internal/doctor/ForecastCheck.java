package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.core.store.retention.Retention;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.engine.internal.store.DailyRows;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** Forecasts the size of all tables, and names the setting that saves most. */
record ForecastCheck(SqlDatabase database, CheckContext context) implements Check {
  private static final int NAMED_TABLES = 3;

  @Override
  public String name() {
    return "forecast";
  }

  @Override
  public List<Finding> examine() {
    if (new Schema(database).pending() > 0) {
      return List.of(ok("nothing yet"));
    }
    return List.of(
        ok(read().map(ForecastCheck::text).orElse("this database has no sizes of tables")));
  }

  Optional<SizeForecast> read() {
    return Dialect.of(database.product())
        .tableSizesQuery()
        .map(sizes -> database.reading().withHandle(handle -> read(handle, sizes)));
  }

  private SizeForecast read(Handle handle, String sizesQuery) {
    Map<String, SizeForecast.TableSize> tables =
        new TreeMap<>(
            Rows.of(handle.createQuery(sizesQuery), SizeForecast.TableSize.class)
                .collectToMap(SizeForecast.TableSize::name, table -> table));
    tables.keySet().retainAll(new Schema(database).names());
    return new SizeForecast(
        tables,
        DailyRows.read(handle, context.consumerName()),
        context.retention(),
        context.redeliveryHorizon().orElse(Retention.DEFAULT_INBOX));
  }

  private static String text(SizeForecast forecast) {
    Map<String, Long> sizes = forecast.bytesInAYear();
    String largest =
        sizes.entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .limit(NAMED_TABLES)
            .map(table -> table.getKey() + " " + ByteText.of(table.getValue()))
            .collect(Collectors.joining(", "));
    return String.format(
        Locale.ROOT,
        "all tables take %s; at %s a day, about %s in a year (%s)%s",
        ByteText.of(forecast.bytesNow()),
        CountText.of(Math.round(forecast.daily().messages()), "message"),
        ByteText.of(sizes.values().stream().mapToLong(Long::longValue).sum()),
        largest,
        forecast
            .bestSaving()
            .map(saving ->
                ". "
                    + saving.setting()
                    + " saves most, "
                    + ByteText.of(saving.bytes())
                    + "; first read worker/docs/retention.md")
            .orElse(""));
  }
}
