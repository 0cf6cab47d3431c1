package dev.lanekeeper.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The tables of the benchmark's pages, each with the options that measure it. */
enum Publication {
  LIVE("--live --warm-up 20000 --steady-seconds 12 --rounds 7"),
  LEDGER("--ledger 30000 --databases postgresql"),
  BACKLOG(
      "--databases postgresql --contenders fifo_known_ids,single,shared,push,push_shared,pull_single,pull_shared"
          + " --steady-seconds 8"),
  HOT(
      "--loads one_group --groups 1 --databases postgresql"
          + " --contenders fifo_known_ids,single,shared,push,push_shared,pull_single,pull_shared"
          + " --steady-seconds 8"),
  REDRIVE("--redrive 20 --databases postgresql"),
  ISOLATION(
      "--isolation --databases postgresql --workers 1 --variants f,e,d,b,p"
          + " --scenarios healthy,slow,hot,poison --steady-seconds 10"),
  CRASH(
      "--crash fifo_killed,listener_killed,simple_killed,push_killed,pull_killed"
          + " --databases postgresql"),
  SIZING("--sizing 20,200,500 --warm-up 20000 --steady-seconds 8");

  private static final String END = "<!-- end -->";

  private final String options;

  Publication(String options) {
    this.options = options;
  }

  String page() {
    return this == SIZING ? "sizing.md" : "README.md";
  }

  List<String> options() {
    return List.of(options.split(" ", -1));
  }

  /** Replaces this table on the page, between its two marks. */
  void write(Path page, String result, String version) throws IOException {
    String text = Files.readString(page);
    String mark = "<!-- " + name().toLowerCase(Locale.ROOT) + " -->";
    int start = text.indexOf(mark);
    int end = text.indexOf(END, start);
    if (start < 0 || end < 0) {
      throw new IllegalStateException(page + " needs the lines " + mark + " and " + END);
    }
    Files.writeString(
        page,
        text.substring(0, start)
            + Table.format(
                "%s\n\n%s\n\nMeasured with version %s:\n\n    ops/benchmark/run %s\n\n",
                mark, result.strip(), version, options)
            + text.substring(end));
  }
}
