package dev.lanekeeper.e2e.sending;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the jar with a small heap to show that memory does not grow with the number of records. */
@Tag("long")
class LedgerMemoryIT {
  private static final String HEADER =
      "op,order_id,txn_id,seq,amount,currency,occurred_at,note,last\n";

  private static final long GIGABYTE = 1_000_000_000;

  @TempDir private Path folder = Path.of("");

  /**
   * Without records it needs 16 MB. 16 bytes for each record, in arrays that double, would take
   * more than the rest, and so would 72 bytes for each that is to be compared.
   */
  @Test
  void repeatAtTheEndOfALongLedgerIsFoundInASmallHeap() throws Exception {
    int records = 600_000;
    Path file = folder.resolve("long.csv");
    try (BufferedWriter writer = Files.newBufferedWriter(file)) {
      writer.write(HEADER);
      for (int i = 1; i <= records; i++) {
        writer.write("add,A,t" + i + "," + i + ",1,EUR,,,\n");
      }
      writer.write("add,A,t7,7,2,EUR,,,\n");
    }

    JarProcess.Result run =
        new JarProcess(folder).run(List.of("-Xmx32m"), "validate", file.toString());
    assertThat(run.exitCode()).as(run.err()).isEqualTo(65);
    assertThat(run.out())
        .isEqualTo(
            file
                + ": line "
                + (records + 2)
                + ": order 'A' has another record with seq 7 and other content; change the number"
                + " of one of them\n");
  }

  @Test
  void twoFilesWithFourColumnsOfTimesNeedLittleForEachGroup() throws Exception {
    validateTwoDays(40_000, "-Xmx32m");
  }

  @Test
  void tenTimesAsManyGroupsNeedAsLittleForEach() throws Exception {
    validateTwoDays(400_000, "-Xmx140m");
  }

  private void validateTwoDays(int groups, String heap) throws Exception {
    Path days = Files.createDirectory(folder.resolve("days"));
    for (int day = 1; day <= 2; day++) {
      String times = (",2026-12-0" + day + "T08:00:00Z").repeat(4);
      try (BufferedWriter writer = Files.newBufferedWriter(days.resolve(day + ".csv"))) {
        writer.write("customer,id,created,updated,booked,posted\n");
        for (int group = 0; group < groups; group++) {
          writer.write("c-" + group + "," + day + "-" + group + times + "\n");
        }
      }
    }

    JarProcess.Result run =
        new JarProcess(folder)
            .run(
                List.of(heap),
                "validate",
                "--group-field=customer",
                "--id-field=id",
                "--type=t",
                days.toString());

    assertThat(run.out() + run.err()).contains(groups + " groups, no problem");
  }

  /** Takes a minute or more for each gigabyte. */
  @Test
  void gigabytesAreCheckedIn256Megabytes() throws Exception {
    long bytes = 2 * GIGABYTE;
    Path file = folder.resolve("huge.csv");
    int orders = 100_000;
    long records = 0;
    try (BufferedWriter writer = Files.newBufferedWriter(file)) {
      writer.write(HEADER);
      for (long written = 0; written < bytes; records++) {
        long sequence = records / orders + 1;
        String row =
            "add,ORD-%06d,txn-%d,%d,1234.56,EUR,2026-11-30T08:00:00Z,a note of thirty characters...,%n"
                .formatted(records % orders, sequence, sequence);
        writer.write(row);
        written += row.length();
      }
    }

    JarProcess.Result run =
        new JarProcess(folder).run(List.of("-Xmx256m"), "validate", file.toString());
    assertThat(run.out() + run.err())
        .isEqualTo("%d records of %d orders, no problem\n".formatted(records, orders));
  }
}
