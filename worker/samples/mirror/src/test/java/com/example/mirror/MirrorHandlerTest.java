package com.example.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.testkit.TestConsumer;
import dev.lanekeeper.testkit.TestMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.h2.jdbcx.JdbcDataSource;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class MirrorHandlerTest {
  private final JdbcDataSource dataSource = newDatabase();
  private final Handle handle = Jdbi.open(dataSource);
  private final TestConsumer consumer =
      TestConsumer.of(
          Lanekeeper.builder(dataSource)
              .set("dedup-key", "message-id")
              .set("on-exhausted", "skip")
              .consumer("changes", "mirror", builder -> builder.handler(new MirrorHandler()))
              .build(),
          "mirror");

  @BeforeEach
  void createTable() throws IOException {
    handle.execute(Files.readString(Path.of("mirror.sql")));
  }

  @AfterEach
  void close() {
    handle.close();
  }

  @Test
  void canalMessageChangesSeveralRows() {
    canal("INSERT", "'data':[{'id':'1','qty':'5'},{'id':'2','qty':'6'},{'id':'3','qty':null}]");
    assertThat(rows()).containsExactly("1=5", "2=6", "3=");

    canal("DELETE", "'data':[{'id':'1'},{'id':'3'}]");
    assertThat(rows()).containsExactly("2=6");
  }

  @Test
  void changedPrimaryKeyIsRejectedBecauseTheOldRowCanArriveLater() {
    canal("UPDATE", "'data':[{'id':'9','qty':'5'}],'old':[{'id':'1'}]");
    canal("INSERT", "'data':[{'id':'1','qty':'5'}]");

    assertThat(rows()).containsExactly("1=5");
    assertThat(consumer.failures())
        .singleElement()
        .isInstanceOf(RejectedMessageException.class)
        .asString()
        .contains("a changed primary key");
  }

  @Test
  void debeziumUpdateCreatesAMissingRowAndDeleteRemovesIt() {
    apply("{'source':{'table':'stock'},'op':'u','after':{'id':1,'qty':5}}");
    assertThat(rows()).containsExactly("1=5");

    apply("{'payload':{'source':{'table':'stock'},'op':'d','before':{'id':1}}}");
    assertThat(rows()).isEmpty();
  }

  @Test
  void batchKeepsTheLastStateOfEachRow() {
    String insert = "{'source':{'table':'stock'},'op':'c','after':{'id':%d,'qty':%d}}";
    String delete = "{'source':{'table':'stock'},'op':'d','before':{'id':%d}}";

    consumer.deliverAll(
        Stream.of(
                insert.formatted(1, 5),
                insert.formatted(2, 6),
                delete.formatted(1),
                delete.formatted(2),
                insert.formatted(2, 7))
            .map(json -> TestMessage.plain("", "", json.replace('\'', '"')))
            .toList());

    assertThat(rows()).containsExactly("2=7");
  }

  @Test
  void longTextIsKeptIfDebeziumLeavesItOutOfAnUpdate() throws IOException {
    recordedChanges().forEach(consumer::deliver);

    assertLongTextIsKept();
  }

  @Test
  void longTextIsKeptWithinABatch() throws IOException {
    consumer.deliverAll(recordedChanges());

    assertLongTextIsKept();
  }

  @Test
  void missingRowIsNotCreatedWithoutItsLongText() throws IOException {
    consumer.deliver(recordedChanges().getLast());

    assertThat(rows()).isEmpty();
    assertThat(consumer.failures()).singleElement().asString().contains("Debezium has left out");
  }

  /** Returns two inserts, of which the second has a long text, and an update of each quantity. */
  private static List<TestMessage> recordedChanges() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/long-text.messages.jsonl")).stream()
        .map(line -> JsonMapper.shared().readTree(line).get("body").asString())
        .map(body -> TestMessage.plain("", "", body))
        .toList();
  }

  private void assertLongTextIsKept() {
    assertThat(rows()).containsExactly("1=9", "2=9");
    assertThat(handle.select("select note from stock_copy where id = 2").mapTo(String.class).one())
        .startsWith("c4ca4238a0b923820dcc509a6f75849b c81e");
  }

  @Test
  void nullBodyOfCanalChangesNothing() {
    apply("null");

    assertThat(consumer.failures()).isEmpty();
  }

  @Test
  void otherTablesAreNotCopied() {
    apply("{'source':{'table':'orders'},'op':'c','after':{'id':1,'qty':5}}");
    apply("{'isDdl':false,'table':'orders','type':'INSERT','data':[{'id':'1','qty':'5'}]}");
    assertThat(rows()).isEmpty();
  }

  @Test
  void truncationAndInvalidChangesAreRejected() {
    canal("TRUNCATE", "'data':null");
    canal("INSERT", "'data':[{'id':'x','qty':'5'}]");
    apply("{}");
    assertThat(consumer.failures())
        .hasSize(3)
        .hasOnlyElementsOfType(RejectedMessageException.class);
  }

  private void canal(String type, String rows) {
    apply("{'isDdl':false,'table':'stock','type':'" + type + "'," + rows + "}");
  }

  private void apply(String json) {
    consumer.deliver(TestMessage.plain("", "", json.replace('\'', '"')));
  }

  private List<String> rows() {
    return handle
        .select("select concat(id, '=', qty) from stock_copy order by id")
        .mapTo(String.class)
        .list();
  }

  private static JdbcDataSource newDatabase() {
    JdbcDataSource source = new JdbcDataSource();
    source.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";MODE=PostgreSQL");
    return source;
  }
}
