package dev.lanekeeper.producer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random ledgers in random combinations of forms are the same as their clean files. */
class RandomFormatVariantsTest {
  private static final int LEDGERS = 400;
  private static final List<String> NAMES =
      List.of("op", "order_id", "txn_id", "seq", "amount", "currency", "occurred_at", "note");

  @TempDir private Path folder = Path.of("");

  @Test
  void everyCombinationGivesTheMessagesOfTheCleanFile() throws IOException {
    for (int seed = 1; seed <= LEDGERS; seed++) {
      Random random = new Random(seed);
      List<List<String>> rows = rows(random);
      Path clean = LedgerFiles.write(folder, "clean.csv", text(rows, ","));
      String form = form(rows, random);
      Path saved = folder.resolve("saved.csv");
      Files.write(saved, encoded(form, random));

      assertThat(sent(saved)).as("seed %d:%n%s", seed, form).isEqualTo(sent(clean));
    }
  }

  private static List<List<String>> rows(Random random) {
    List<List<String>> rows = new ArrayList<>(List.of(NAMES));
    int count = 1 + random.nextInt(6);
    for (int i = 1; i <= count; i++) {
      rows.add(
          List.of(
              i == 1 ? "create" : "add",
              random.nextInt(9) == 0 ? "Ä 1" : "SO-1",
              "t" + i,
              String.valueOf(i),
              random.nextInt(1000) + ".50",
              "EUR",
              "2026-01-0" + i + "T09:00:00Z",
              random.nextBoolean() ? "zwei, drei; \"vier\"" : ""));
    }
    return rows;
  }

  private static String form(List<List<String>> clean, Random random) {
    List<List<String>> rows = new ArrayList<>();
    boolean words = random.nextBoolean();
    boolean extra = random.nextBoolean();
    for (List<String> row : clean) {
      List<String> values = new ArrayList<>(row);
      boolean header = rows.isEmpty();
      if (header && words) {
        values.replaceAll(name -> name.replace('_', ' ').toUpperCase(Locale.ROOT));
      } else if (!header) {
        respell(values, random);
      }
      if (extra) {
        values.add(header ? "Remarks" : "x");
      }
      rows.add(values);
    }
    if (random.nextInt(3) == 0) {
      rows.add(1 + random.nextInt(rows.size()), rows.get(0));
    }
    String separator = List.of(",", ";", "\t", "|", ", ").get(random.nextInt(5));
    String above = List.of("", "Report\n\n", "# by: me\n", "a,b;c\n").get(random.nextInt(4));
    String below = List.of("", "   \n", separator.repeat(2) + "\n\n").get(random.nextInt(3));
    String text = above + text(rows, separator) + below;
    return random.nextBoolean() ? text.replace("\n", "\r\n") : text;
  }

  private static void respell(List<String> values, Random random) {
    if (random.nextBoolean()) {
      values.set(0, values.get(0).toUpperCase(Locale.ROOT));
      values.set(5, "eur ");
    }
    if (random.nextBoolean()) {
      values.set(3, values.get(3) + " ");
      values.set(6, values.get(6).replace('T', ' ').replace(":00Z", "+0000"));
    }
    if (random.nextBoolean()) {
      values.set(4, values.get(4) + "E+00");
    }
  }

  private static byte[] encoded(String text, Random random) {
    return switch (random.nextInt(4)) {
      case 0 -> text.getBytes(UTF_8);
      case 1 -> ("\ufeff" + text).getBytes(UTF_8);
      case 2 -> ("\ufeff" + text).getBytes(Charset.forName("UTF-16LE"));
      default -> ("\ufeff" + text).getBytes(Charset.forName("UTF-32BE"));
    };
  }

  private static String text(List<List<String>> rows, String separator) {
    return rows.stream()
        .map(row ->
            row.stream()
                .map(RandomFormatVariantsTest::quoted)
                .collect(Collectors.joining(separator)))
        .collect(Collectors.joining("\n", "", "\n"));
  }

  private static String quoted(String value) {
    return value.contains("\"") ? "\"" + value.replace("\"", "\"\"") + "\"" : value;
  }

  private static List<String> sent(Path file) {
    return LedgerFiles.messages(file).stream()
        .map(message -> message.dedupKey() + " " + new String(message.body(), UTF_8))
        .toList();
  }
}
