package dev.lanekeeper.producer.cli;

import static dev.lanekeeper.producer.LedgerFiles.ofCase;
import static dev.lanekeeper.producer.cli.FileReading.accepted;
import static dev.lanekeeper.producer.cli.FileReading.bodies;
import static dev.lanekeeper.producer.cli.FileReading.keys;
import static dev.lanekeeper.producer.cli.FileReading.refused;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Preambles, footers, padded ids and backticks, as payment providers write them. */
class PaymentExportsTest {
  private static final String FIELDS = "--group-field=g --id-field=id --type=t";
  private static final String ALIPAY = "--group-field=商家订单号 --id-field=交易订单号 --type=pay.v1";
  private static final String WECHAT = "--group-field=商户订单号 --type=pay.v1 --id-field=微信订单号";
  private static final String TABLE = "date,g,id,amount\n2026-03-01,A,e1,1\n2026-03-02,A,e2,2\n";

  @TempDir private Path folder = Path.of("");

  @ParameterizedTest
  @ValueSource(strings = {"alipay.csv", "alipay-without-preamble.csv"})
  void errorsLeadToTheOptionsThatReadAlipay(String name) {
    Path file = ofCase("exports/" + name);
    assertThat(refused(file, ALIPAY)).contains("--encoding").doesNotContain("is missing");
    String options = ALIPAY + " --encoding GBK";
    for (String option : List.of("--id-spaces remove", "--newest-first")) {
      assertThat(refused(file, options)).contains("add " + option).doesNotContain("is missing");
      options += " " + option;
    }
    assertThat(keys(file, options))
        .containsExactly(
            "M-9001 2026030100000000000000000001",
            "M-9001 2026030200000000000000000002",
            "M-9001 2026030300000000000000000003");
  }

  @Test
  void refundNeedsASecondIdColumn() {
    Path file = ofCase("exports/wechat.csv");
    assertThat(refused(file, WECHAT))
        .contains("line 4", "several fields in --id-field")
        .hasLineCount(1);
    assertThat(keys(file, WECHAT + ",微信退款单号 --backticks=remove"))
        .containsExactly(
            "W-1 4200000000000000000000000011:0",
            "W-2 4200000000000000000000000012:0",
            "W-1 4200000000000000000000000011:5000000000000000000000000021");
  }

  @Test
  void backticksStayInIdsUntilAnOptionRemovesThem() {
    Path file = ofCase("exports/wechat-padded-footer.csv");
    assertThat(keys(file, WECHAT))
        .containsExactly(
            "`W-1 `4200000000000000000000000011", "`W-2 `4200000000000000000000000012");
    assertThat(accepted(file, WECHAT)).contains("add --backticks remove", "sent before");
    assertThat(accepted(file, WECHAT + " --backticks=keep")).doesNotContain("backtick");
    assertThat(bodies(file, WECHAT + " --backticks=remove"))
        .hasSize(2)
        .noneMatch(body -> body.contains("`"));
  }

  @Test
  void ledgerRecordWithABacktickBeforeEachValueNeedsNoOption() throws IOException {
    Path file =
        write(
            "a.csv",
            "op,order_id,txn_id,amount,currency\n`create,`0042,`t1,`1,`EUR\ncreate,`7,t1,1,EUR\n");
    assertThat(keys(file, "")).containsExactly("0042 1", "`7 1");
  }

  @Test
  void spacesStayInIdsUntilAnOptionRemovesThem() throws IOException {
    Path file = write("a.csv", "g,id\nA ,e1 \n");
    assertThat(keys(file, FIELDS)).containsExactly("A  e1 ");
    assertThat(accepted(file, FIELDS)).contains("add --id-spaces remove", "sent before");
    assertThat(keys(file, FIELDS + " --id-spaces=remove")).containsExactly("A e1");
    assertThat(accepted(file, FIELDS + " --id-spaces=remove")).contains("counts as another one");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Count,Total amount,Fees\n2,3.00,0.10\n",
        "\nCount,Total amount,Fees,\n2,3.00,0.10,\n",
        "Count,Total amount,Fees,Net\n2,3.00,0.10,2.90\n",
        "--------\n共2笔记录\n已收入:2笔,3.00元\n",
        "#------end------,,,\n#Total: 2,3.00,EUR,\n",
        "(2 rows)\n"
      })
  void footerIsSkippedAlsoBetweenJoinedExports(String footer) throws IOException {
    Path file = write("a.csv", TABLE + footer + "date,g,id,amount\n2026-03-03,A,e3,3\n" + footer);
    assertThat(keys(file, FIELDS)).containsExactly("A e1", "A e2", "A e3");
    assertThat(refused(file, FIELDS + " --strict")).contains("footer skipped");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Total,1,2",
        "Total,1,2,",
        "合计,1,2,3",
        "Yhteensä,1,2",
        "2026-03-03,A",
        "-----\n2026-03-03,A"
      })
  void totalOrShortRowIsRefusedWithoutAdviceToPadIt(String row) throws IOException {
    assertThat(refused(write("a.csv", TABLE + row), FIELDS))
        .contains("delete")
        .doesNotContain("comma");
  }

  @Test
  void rowThatMayBeATotalIsRefusedUnlessItIsAccepted() throws IOException {
    Path file = write("a.csv", "g,id\nShell,e1\nEsso,e2\nTotal,e3\n");
    assertThat(refused(file, FIELDS)).contains("line 4: may be a total", "--accept-suspect");
    assertThat(accepted(file, FIELDS + " --accept-suspect")).contains("3 records", "line 4");
  }

  @Test
  void partsOfAnIdNeverCollideAndSomeMayBeEmpty() throws IOException {
    String options = "--group-field=g --id-field=a,b --type=t";
    assertThat(keys(write("a.csv", "g,a,b\nA,1:2,3\nA,1,2:3\nA,1,\nA,,1\n"), options))
        .containsExactly("A 1%3A2:3", "A 1:2%3A3", "A 1:", "A :1");
    assertThat(refused(write("a.csv", "g,a,b\nA1,,\n"), options)).contains("missing or empty");
  }

  @Test
  void nestedFieldsAreNamedByPointers() throws IOException {
    String record =
        """
        {"data":{"a/b":"A","ids":[7,8],"n":1.0,"kind":"paid"},"id":"e"}\
        """;
    Path file = write("a.jsonl", record);
    String options =
        "--group-field=json:/data/a~1b,json:/data/ids/0 --id-field=id,json:/data/ids/1"
            + " --sequence-field=json:/data/n --type-field=";
    assertThat(keys(file, options + "json:/data/kind")).containsExactly("A:7 e:8");
    assertThat(bodies(file, options + "json:/data/kind")).containsExactly(record);
    assertThat(refused(file, options + "data.kind")).contains("did you mean 'json:/data/kind'?");
  }

  @Test
  void onlyTheHeaderMayEndWithASeparator() throws IOException {
    Path statement = ofCase("exports/header-ends-with-comma.csv");
    Path ledger = write("a.csv", "op,order_id,txn_id,amount,currency,\ncreate,7,t1,1,EUR\n");

    assertThat(
            bodies(
                statement,
                "--group-field=account_number --id-field=Balance --type=t --newest-first"))
        .hasSize(4);
    assertThat(bodies(write("b.csv", "g,id,\nA,1\n"), FIELDS))
        .containsExactly("{\"g\":\"A\",\"id\":\"1\"}");
    assertThat(keys(ledger, "")).containsExactly("7 1");
  }

  @Test
  void rowThatLacksAFieldIsRefusedIfAllRowsEndWithASeparator() throws IOException {
    assertThat(refused(write("a.csv", "g,id,n,\nA,e1,5,\nA,6,\nA,e3,7,\n"), FIELDS))
        .contains("line 3", "3 fields where the header has 4");
  }

  @Test
  void headerThatLacksTheLastCommaOfEveryRowIsAdvisedToGetIt() throws IOException {
    String fields = "--group-field=card --id-field=entry --type=t --no-sequence";
    String rows = "\n2026-04-01,K-9,p1,3.20,\n2026-04-02,K-9,p2,18.00,\n";

    assertThat(refused(write("a.csv", "date,card,entry,amount" + rows), fields))
        .contains("line 2", "5 fields where the header has 4", "end the header with a comma too");
    assertThat(bodies(write("b.csv", "date,card,entry,amount," + rows), fields)).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"A,1,5\nA,2,3,20\n", "A,1,5\nA,2,3,\n", "A,1,3,20\n", "A,1,3,,\n"})
  void otherRowWithTooManyFieldsGetsNoAdviceOnTheHeader(String rows) throws IOException {
    assertThat(refused(write("a.csv", "g,id,n\n" + rows), FIELDS))
        .contains("quote a field")
        .doesNotContain("end the header");
  }

  private Path write(String name, String content) throws IOException {
    return Files.writeString(folder.resolve(name), content);
  }
}
