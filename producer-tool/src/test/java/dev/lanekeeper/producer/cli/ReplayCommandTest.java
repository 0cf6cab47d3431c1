package dev.lanekeeper.producer.cli;

import static dev.lanekeeper.producer.cli.ToolRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.internal.CanonicalJson;
import dev.lanekeeper.producer.LedgerFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What {@code replay} checks and prints. */
class ReplayCommandTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void dryRunChecksAndSummarises() {
    ToolRun run =
        run(
            "replay",
            "--dry-run",
            "--output",
            "json",
            LedgerFiles.ofCase("json/line-separators.jsonl"));

    assertThat(run.exitCode()).isZero();
    assertThat(run.err()).isEmpty();
    assertThat(json(run.out()))
        .isEqualTo(
            json(
                """
                {"dry_run":true,"complete":false,"outcome":"checked","records":3,"orders":1,"skipped_rows":2,
                 "sent":0,"sent_before":0,"refused":0,"unknown":0,"not_sent":3,"left_out":0,
                 "seconds":0.000,"per_second":0,"incomplete_orders":[]}
                """));
  }

  @Test
  void invalidRateIsRefused() {
    for (String rate : List.of("0", "-5", "NaN", "Infinity")) {
      ToolRun run = run("replay", "--rate=" + rate, LedgerFiles.ofCase("ids/equal-content.csv"));

      assertThat(run.exitCode()).isEqualTo(64);
      assertThat(run.err()).contains("--rate has to be from 0.001 to 1000000");
    }
  }

  @Test
  void summaryIsATableForPeople() {
    assertThat(run("replay", "--dry-run", LedgerFiles.ofCase("ids/equal-content.csv")).out())
        .isEqualTo(
            """
            records       5
            orders        1
            skipped rows  0
            sent          0 (dry run)
            """);
  }

  @Test
  void everyProblemOfEveryFileIsReportedAndNothingSent() {
    Path first = LedgerFiles.ofCase("csv/repeated-column.csv");
    Path second = LedgerFiles.ofCase("csv/multiline-field.csv");

    ToolRun run = run("replay", "--endpoints", "127.0.0.1:1", first, second);

    assertThat(run.exitCode()).isEqualTo(65);
    assertThat(run.out()).isEmpty();
    assertThat(run.err())
        .isEqualTo(
            first
                + ": line 1: column 'amount' appears twice; leave one out\n"
                + second
                + ": line 5 (record 2): amount \"oops\": not a plain decimal; write it like"
                + " 1234.56\n"
                + "error: 2 problems; correct the files and run the command again\n");
  }

  @Test
  void orderIsSkippedFromItsFirstInvalidRecord() throws IOException {
    Path file =
        LedgerFiles.write(
            folder,
            "l.csv",
            LedgerFiles.HEADER
                + "create,A,t1,1,1,EUR,,,\nadd,A,t3,3,1,EUR,,,\ncreate,B,t1,1,1,EUR,,,\n"
                + "add,A,t2,2,oops,EUR,,,\nadd,A,t4,4,1,EUR,,,\n");

    ToolRun run = run("replay", "--dry-run", "--on-error", "skip-order", file);

    assertThat(run.exitCode()).isEqualTo(65);
    assertThat(run.out())
        .isEqualTo(
            """
            records       5
            orders        2
            skipped rows  0
            left out      3
            sent          0 (dry run)
            incomplete    1 order
              A: nothing confirmed, 4 to go, left out from seq 2 on
            """);
    assertThat(run.err()).endsWith("order 'A' is left out from seq 2 on\n");
  }

  @Test
  void invalidRecordWithoutAnOrderStillStopsTheRun() throws IOException {
    Path file =
        LedgerFiles.write(folder, "l.csv", LedgerFiles.HEADER + "create,A,t1,1,1,EUR,,,\nadd,A\n");

    ToolRun run = run("replay", "--dry-run", "--on-error", "skip-order", file);

    assertThat(run.exitCode()).isEqualTo(65);
    assertThat(run.out()).isEmpty();
  }

  @Test
  void problemsBeyondTwentyAreCounted() throws IOException {
    Path file =
        LedgerFiles.write(folder, "l.csv", LedgerFiles.HEADER + "add,A,t1,0,1,EUR,,,\n".repeat(23));

    assertThat(run("replay", "--dry-run", file).err())
        .contains("\n… and 3 more\nerror: 23 problems");
  }

  @Test
  void unreachableProxyIsReported() {
    ToolRun run =
        run(
            "replay",
            "--endpoints",
            "127.0.0.1:1",
            "--client-log-level",
            "off",
            LedgerFiles.ofCase("ids/equal-content.csv"));

    assertThat(run.exitCode()).isEqualTo(69);
    assertThat(run.out()).isEmpty();
    assertThat(run.err())
        .startsWith("error: no RocketMQ proxy at 127.0.0.1:1 (")
        .endsWith("is the proxy running? check --endpoints, --tls\n");
  }

  @Test
  void proxyWithAnUnderscoreGetsTheAdviceOfAnAlias() {
    ToolRun run =
        run(
            "replay",
            "--endpoints=mq_proxy:8081",
            "--client-log-level=off",
            LedgerFiles.ofCase("ids/equal-content.csv"));

    assertThat(run.exitCode()).isEqualTo(78);
    assertThat(run.err())
        .startsWith("error: the host name 'mq_proxy' has an underscore")
        .contains("alias");
  }

  @Test
  void summaryIsPrintedForBadInputAndAnUnreachableProxy() throws IOException {
    Path wrong =
        LedgerFiles.write(folder, "l.csv", LedgerFiles.HEADER + "add,A,t1,0,1,EUR,,,\n".repeat(23));
    List<String> options =
        List.of("--output", "json", "--endpoints", "127.0.0.1:1", "--client-log-level", "off");

    ToolRun bad = run("replay", wrong, options);
    assertThat(bad.exitCode()).isEqualTo(65);
    assertThat(json(bad.out()).path("first_problems").values())
        .hasSize(20)
        .allMatch(problem -> problem.asString().contains("seq \"0\""));
    assertThat(bad.out())
        .contains("\"complete\":false,\"outcome\":\"bad_input\",\"exit_code\":65")
        .contains("\"sent\":0,\"problems\":23");

    ToolRun unavailable = run("replay", LedgerFiles.ofCase("ids/equal-content.csv"), options);
    assertThat(unavailable.exitCode()).isEqualTo(69);
    assertThat(json(unavailable.out()).path("error").asString())
        .startsWith("no RocketMQ proxy at 127.0.0.1:1");
    assertThat(unavailable.out())
        .contains("\"outcome\":\"unavailable\",\"exit_code\":69")
        .contains("\"sent\":0,\"problems\":0,\"first_problems\":[]");
  }

  @Test
  void fileThatCannotBeReadOrWrittenIsAnInputOutputError() {
    ToolRun missing = run("replay", "--dry-run", folder.resolve("none.csv"));
    assertThat(missing.exitCode()).isEqualTo(74);
    assertThat(missing.err()).endsWith("none.csv: there is no such file\n");

    Path nowhere = folder.resolve("none").resolve("receipts.jsonl");
    ToolRun unwritable =
        run(
            "replay",
            "--dry-run",
            "--receipts",
            nowhere,
            LedgerFiles.ofCase("ids/equal-content.csv"));
    assertThat(unwritable.exitCode()).isEqualTo(74);
    assertThat(unwritable.err()).contains(nowhere + ": cannot be written");
  }

  @Test
  void settingsComeFromTheEnvironmentToo() {
    ToolRun run =
        ToolRun.runWith(
            Map.of("LANEKEEPER_DRY_RUN", "true", "LANEKEEPER_OUTPUT", "json"),
            "replay",
            LedgerFiles.ofCase("ids/equal-content.csv"));

    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).startsWith("{\"dry_run\":true");
  }

  private static JsonNode json(String text) {
    return CanonicalJson.read(text.getBytes(StandardCharsets.UTF_8));
  }
}
