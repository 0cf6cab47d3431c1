package dev.lanekeeper.producer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The table of exports that the check of the files' order must accept, and those that it must
 * refuse.
 */
class FileOrderRuleTest {
  private static final String FIELDS = "--group-field=g --id-field=id --type=t --no-sequence";
  private static final Instant START = Instant.parse("2026-03-02T00:00:00Z");
  private static final Duration DAY = Duration.ofDays(1);
  private static final Shape USUAL = new Shape(200, 600, DAY);
  private static final Shape LARGE = new Shape(2000, 6000, DAY);

  enum Verdict {
    SILENT,
    NOTED,
    REFUSED
  }

  static Stream<Arguments> exports() {
    return Stream.of(
        refused("names with the day first", "time", groups("1: 02.01.2027 > 31.12.2026")),
        refused(
            "refunds before their sales",
            "time",
            groups("50: 2026-03-02 > 2026-03-01", "1: > 2026-03-03")),
        refused(
            "ten late groups, nine equal",
            "time",
            groups("10: 2026-03-02 > 2026-03-01", "9: 2026-03-02 > 2026-03-02", "1: > 2026-03-03")),
        refused(
            "ends earlier, three late to one newer",
            "time",
            groups("3: 2026-03-09 > 2026-03-02", "1: 2026-03-01 > 2026-03-02")),
        noted(
            "ends earlier, two late to one newer",
            "time",
            groups("2: 2026-03-09 > 2026-03-02", "1: 2026-03-01 > 2026-03-02")),
        noted(
            "one late row",
            "time",
            groups("1: 2026-03-02 > 2026-03-01", "200: 2026-03-02 > 2026-03-03")),
        noted(
            "one late row among new groups",
            "time",
            groups("1: 2026-03-02 > 2026-03-01", "200: > 2026-03-03")),
        noted("nine late groups", "time", groups("9: 2026-03-02 > 2026-03-01", "1: > 2026-03-03")),
        noted(
            "ten late groups, ten equal",
            "time",
            groups(
                "10: 2026-03-02 > 2026-03-01", "10: 2026-03-02 > 2026-03-02", "1: > 2026-03-03")),
        noted(
            "fifty late groups, one newer",
            "time",
            groups("50: 2026-03-02 > 2026-03-01", "1: 2026-03-02 > 2026-03-03")),
        silent(
            "another time rises",
            "due,time",
            groups("1: 2027-05-01,2026-12-30 > 2027-04-01,2026-12-31")),
        noted(
            "another time ends later",
            "due,time",
            groups(
                "1: 2027-05-01,2026-12-30 > 2027-04-01,2026-12-30", "1: > 2027-04-01,2026-12-31")),
        noted(
            "one late booking, only earlier due dates",
            "booked_at,due_date",
            groups(
                "1: 2026-03-02,2026-05-01 > 2026-03-01,2026-04-01",
                "19: 2026-03-02,2026-05-01 > 2026-03-03,2026-04-01",
                "1: > 2026-03-03,2026-06-01")),
        silent(
            "invoices with a time",
            "issued_at,due_date",
            USUAL.of(row -> row.at() + "," + row.due())),
        silent(
            "invoices with a date",
            "invoice_date,due_date",
            USUAL.of(row -> row.date(0) + "," + row.due())),
        noted("only due dates", "due_date", USUAL.of(Row::due)),
        silent("terms by customer", "due_date", USUAL.of(row -> row.date(30 * (row.group() % 3)))),
        noted(
            "one day in parts",
            "invoice_date,due_date",
            new Shape(200, 600, Duration.ofHours(2)).of(row -> row.date(0) + "," + row.due())),
        noted("only renewals", "renews_at", USUAL.of(row -> row.time(30, 30, 365))),
        silent(
            "renewals with a time",
            "changed_at,renews_at",
            USUAL.of(row -> row.at() + "," + row.time(30, 30, 365))),
        noted(
            "birth dates of members, no file ending earlier",
            "birth_date",
            USUAL.of(row -> daysAgo(row.index() == 0 ? 7000 : row.random().nextInt(7000, 25000)))),
        silent(
            "birth date of the customer",
            "birth_date",
            USUAL.of(row -> daysAgo(7000 + 37 * row.group()))),
        silent(
            "booking and value date",
            "booking_date,value_date",
            USUAL.of(row -> row.date(0) + "," + row.valueDate())),
        noted("only value dates", "value_date", USUAL.of(Row::valueDate)),
        noted(
            "1 % backdated, with due dates",
            "issued_at,due_date", LARGE.of(row -> row.rarelyBackdated() + "," + row.due())),
        noted("1 % backdated", "issued_at", LARGE.of(Row::rarelyBackdated)),
        noted(
            "tills upload at night",
            "sold_at",
            new Shape(20, 5000, DAY)
                .of(row -> row.at().minus(Duration.ofHours(row.index() < 50 ? 3 : 0)).toString())));
  }

  @ParameterizedTest
  @MethodSource("exports")
  void exportGetsItsVerdict(
      Verdict verdict, String columns, List<List<String>> files, @TempDir Path folder)
      throws IOException {
    for (int file = 0; file < files.size(); file++) {
      List<String> lines = new ArrayList<>(List.of("id,g," + columns));
      for (String row : files.get(file)) {
        lines.add("e" + file + "-" + lines.size() + "," + row);
      }
      Files.write(folder.resolve(file + ".csv"), lines);
    }

    switch (verdict) {
      case SILENT ->
          assertThat(FileReading.accepted(folder, FIELDS)).doesNotContain("--keep-file-order");
      case NOTED -> assertThat(FileReading.accepted(folder, FIELDS)).contains("--keep-file-order");
      case REFUSED -> assertThat(FileReading.refused(folder, FIELDS)).contains("--keep-file-order");
    }
  }

  private static Arguments silent(String name, String columns, List<List<String>> files) {
    return Arguments.argumentSet(name, Verdict.SILENT, columns, files);
  }

  private static Arguments noted(String name, String columns, List<List<String>> files) {
    return Arguments.argumentSet(name, Verdict.NOTED, columns, files);
  }

  private static Arguments refused(String name, String columns, List<List<String>> files) {
    return Arguments.argumentSet(name, Verdict.REFUSED, columns, files);
  }

  /**
   * Returns two files, from texts of the form "GROUPS: TIMES IN THE FIRST > TIMES IN THE SECOND".
   */
  private static List<List<String>> groups(String... kinds) {
    List<String> first = new ArrayList<>();
    List<String> second = new ArrayList<>();
    for (String kind : kinds) {
      String[] parts = kind.split(" *[:>] *", -1);
      for (int i = 0; i < Integer.parseInt(parts[0]); i++) {
        String group = "c" + second.size() + ",";
        if (!parts[1].isEmpty()) {
          first.add(group + parts[1]);
        }
        second.add(group + parts[2]);
      }
    }
    return List.of(first, second);
  }

  private static String daysAgo(int days) {
    return LocalDate.ofInstant(START, ZoneOffset.UTC).minusDays(days).toString();
  }

  /** Three files in their right order, each with the rows of one period. */
  private record Shape(int groups, int rows, Duration period) {
    List<List<String>> of(Function<Row, String> times) {
      Random random = new Random(1);
      List<String> all = new ArrayList<>();
      for (int i = 0; i < 3 * rows; i++) {
        Row row =
            new Row(
                START.plusSeconds(period.toSeconds() * i / rows),
                random.nextInt(groups),
                i % rows,
                random);
        all.add("c" + row.group() + "," + times.apply(row));
      }
      return Stream.of(0, rows, 2 * rows).map(start -> all.subList(start, start + rows)).toList();
    }
  }

  private record Row(Instant at, int group, int index, Random random) {
    /** Returns the row's time plus one of these numbers of days. */
    String time(int... days) {
      return at.plus(Duration.ofDays(days[random.nextInt(days.length)])).toString();
    }

    String date(int... days) {
      return time(days).split("T", -1)[0];
    }

    String due() {
      return date(14, 30, 60, 90);
    }

    String valueDate() {
      return date(-2, -1, 0, 0, 0, 1, 2);
    }

    String rarelyBackdated() {
      return time(random.nextInt(100) == 0 ? -3 : 0);
    }
  }
}
