package com.example.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.MessageBuilder;
import dev.lanekeeper.api.RejectedMessageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MirrorHandlerTest {
  private final Handle handle = Jdbi.open("jdbc:h2:mem:");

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
  void changedPrimaryKeyMovesTheRow() {
    canal("INSERT", "'data':[{'id':'1','qty':'5'}]");
    canal("UPDATE", "'data':[{'id':'9','qty':'5'}],'old':[{'id':'1'}]");
    assertThat(rows()).containsExactly("9=5");
  }

  @Test
  void debeziumUpdateCreatesAMissingRowAndDeleteRemovesIt() {
    apply("{'source':{'table':'stock'},'op':'u','after':{'id':1,'qty':5}}");
    assertThat(rows()).containsExactly("1=5");

    apply("{'payload':{'source':{'table':'stock'},'op':'d','before':{'id':1}}}");
    assertThat(rows()).isEmpty();
  }

  @Test
  void otherTablesAreNotCopied() {
    apply("{'source':{'table':'orders'},'op':'c','after':{'id':1,'qty':5}}");
    apply("{'isDdl':false,'table':'orders','type':'INSERT','data':[{'id':'1','qty':'5'}]}");
    assertThat(rows()).isEmpty();
  }

  @Test
  void truncationAndInvalidChangesAreRejected() {
    assertThatThrownBy(() -> canal("TRUNCATE", "'data':null"))
        .isInstanceOf(RejectedMessageException.class);
    assertThatThrownBy(() -> canal("INSERT", "'data':[{'id':'x','qty':'5'}]"))
        .isInstanceOf(RejectedMessageException.class);
    assertThatThrownBy(() -> apply("{}")).isInstanceOf(RejectedMessageException.class);
  }

  private void canal(String type, String rows) {
    apply("{'isDdl':false,'table':'stock','type':'" + type + "'," + rows + "}");
  }

  private void apply(String json) {
    new MirrorHandler()
        .handle(
            new MessageBuilder("group", new DedupKey("test", "1"), "")
                .json(json.replace('\'', '"'))
                .build(),
            handle);
  }

  private List<String> rows() {
    return handle
        .select("select concat(id, '=', qty) from stock_copy order by id")
        .mapTo(String.class)
        .list();
  }
}
