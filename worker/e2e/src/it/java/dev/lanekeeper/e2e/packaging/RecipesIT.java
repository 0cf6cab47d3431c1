package dev.lanekeeper.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.internal.SettingLookup;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ManualPage;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.worker.handler.HandlerResources;
import dev.lanekeeper.worker.handler.Handlers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the manual's recipes. Their libraries are not on the class path, so only the handler's class
 * loader has them.
 */
@ExtendWith(BrokerExtension.class)
class RecipesIT {
  private static final Path LIBRARIES = Path.of("target", "recipe-libraries").toAbsolutePath();
  private static final String IMPORTS =
      """
      import dev.lanekeeper.api.*;
      import java.time.*;
      import java.util.*;
      import org.apache.ibatis.annotations.*;
      import org.apache.ibatis.datasource.unpooled.*;
      import org.apache.ibatis.mapping.*;
      import org.apache.ibatis.session.*;
      import org.apache.ibatis.transaction.jdbc.*;
      import org.apache.ibatis.transaction.managed.*;
      import org.jdbi.v3.core.*;
      import org.jdbi.v3.sqlobject.*;
      import org.jdbi.v3.sqlobject.customizer.*;
      import org.jdbi.v3.sqlobject.statement.*;
      """;
  private static final String STOCK = "create table stock as select 'nail' as item, 10 as amount";
  private static final String RETURN = "return Optional.empty();";

  @TempDir Path folder = Path.of("");

  private record Result(List<String> amounts, List<String> errors) {}

  @ParameterizedTest
  @CsvSource({
    "POSTGRESQL, SqlSession",
    "MARIADB, SqlSession",
    "POSTGRESQL, SqlObject",
    "MARIADB, SqlObject"
  })
  void libraryWritesInTheTransactionOfTheMessage(DatabaseProduct product, String library)
      throws IOException {
    String failingOnce =
        recipe(library)
            .replace(
                RETURN,
                "if (message.attempt() == 1) throw new IllegalStateException(\"once\");" + RETURN);

    assertThat(run(product, failingOnce)).isEqualTo(new Result(List.of("7"), List.of("once")));
  }

  @ParameterizedTest
  @CsvSource({
    "MARIADB, closeConnection, other, the handler closed the connection",
    "POSTGRESQL, new Managed, new Jdbc, rollback() is not allowed"
  })
  void defaultsOfMyBatisGetTheExplanationOfTheGuard(
      DatabaseProduct product, String right, String wrong, String explanation) throws IOException {
    Result result =
        run(
            product,
            recipe("SqlSession")
                .replace(right, wrong)
                .replace(RETURN, "return Optional.of(\"taken\");"));

    assertThat(result.amounts()).containsExactly("10");
    assertThat(result.errors()).isNotEmpty().allMatch(error -> error.startsWith(explanation));
  }

  /** MyBatis is the first to use DriverManager, which then finds only the handler's drivers. */
  @Test
  void workerWithMyBatisOpensItsEmbeddedDatabase(TestBroker broker) throws Exception {
    String name = "recipe-" + UUID.randomUUID();
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.H2, folder);
    database.execute(STOCK);
    try (Sender sender = new Sender(broker.endpoints(), name)) {
      sender.sendPlain("nail", "p-1", "{\"count\": 3}");
    }
    Path source = Files.writeString(folder.resolve("Stock.java"), IMPORTS + recipe("SqlSession"));
    Programs programs = new Programs(folder, broker, name, name);

    programs.stopAfter(
        1,
        Fate.APPLIED,
        programs.workerProcess(
            database, "--handler=" + source, "--handlers-path=" + LIBRARIES, "--dedup-key=key"));

    assertThat(database.query("select amount from stock")).containsExactly("7");
  }

  @Test
  void timeInMillisecondsIsRead() throws IOException {
    String code =
        "class Stock implements MessageHandler { public Optional<String> handle(Message message, Handle handle) {"
            + recipe("ofEpochMilli")
            + "throw new RejectedMessageException(at.toString()); } }";

    assertThat(run(DatabaseProduct.H2, code).errors()).containsExactly("2026-03-08T09:30:15.250Z");
  }

  private static String recipe(String word) throws IOException {
    return new ManualPage("worker/docs/recipes.md")
        .examples("java").stream().filter(code -> code.contains(word)).findFirst().orElseThrow();
  }

  private Result run(DatabaseProduct product, String code) throws IOException {
    Path source = Files.writeString(folder.resolve("Stock.java"), IMPORTS + code);
    try (ProcessingFixture worker =
            new ProcessingFixture(product, TestDatabases.newMigratedUrl(product, folder));
        Handlers handlers =
            new Handlers(
                List.of(),
                List.of(LIBRARIES),
                List.of(source.toString()),
                HandlerResources.detached(SettingLookup.of(Map.of())))) {
      worker.database().jdbi().useHandle(handle -> handle.execute(STOCK));
      worker.useEffectHandler((EffectHandler) handlers.handler(), OnUnknownEffect.AUTO);
      worker.processWithRetries(
          Messages.sequenced("nail", 1, "{\"count\": 3, \"at\": 1772962215250}"));
      return new Result(
          worker.query("select amount from stock"),
          worker.causes().stream().map(ErrorText::brief).toList());
    }
  }
}
