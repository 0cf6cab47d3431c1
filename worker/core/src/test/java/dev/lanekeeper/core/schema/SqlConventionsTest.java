package dev.lanekeeper.core.schema;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.EachDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** Rules for migrations and statements that no compiler checks. */
class SqlConventionsTest {
  private static final Pattern BREAKING =
      Pattern.compile(
          "(?is)^drop table|^rename|^alter table.*\\b(drop column|rename|set not null)\\b"
              + "|\\badd column (?![^,]*\\bdefault\\b)[^,]*\\bnot null");

  @ParameterizedTest
  @EachDatabase
  void eachMigrationIsAnAddition(DatabaseProduct product) {
    for (Migration migration : MigrationFiles.read(product)) {
      assertThat(migration.statements(Map.of()))
          .as("workers of the last release must still run after %s", migration.file())
          .noneMatch(BREAKING.asPredicate());
    }
  }

  @ParameterizedTest
  @EachDatabase
  void eachMigrationHasItsOwnNumber(DatabaseProduct product) {
    assertThat(MigrationFiles.read(product)).extracting(Migration::version).doesNotHaveDuplicates();
  }

  @Test
  void mariaDbMigrationsCanInsertTheirRowsAgain() {
    for (Migration migration : MigrationFiles.read(DatabaseProduct.MARIADB)) {
      assertThat(migration.statements(Map.of()))
          .as("%s is repeated after a failure; write 'insert ignore into'", migration.file())
          .noneMatch(sql -> sql.startsWith("insert into"));
    }
  }

  @Test
  void semicolonsInLiteralsAndCommentsDoNotEndAStatement() {
    Migration migration =
        Migration.of("V1__a.sql", "-- it's; so\nselect ';--''';\ndo $$ a; $$ /* ; */ -- end");
    assertThat(migration.statements(Map.of()))
        .containsExactly("select ';--'''", "do $$ a; $$ /* ; */");
  }

  @Test
  void everyTableNameCanBeQualified() throws IOException {
    String table =
        SchemaParts.ofMigrations(DatabaseProduct.H2).names().stream()
            .collect(joining("|", "(", ")\\b"));
    Pattern commaJoin = Pattern.compile("(?m)^[^*/\\n]*\\b(from|using) \\w+( \\w+)?,\\s+" + table);
    try (Stream<Path> worker = Files.walk(Checkout.ROOT.resolve("worker/src/main/java"));
        Stream<Path> core = Files.walk(Checkout.ROOT.resolve("worker/core/src/main/java"));
        Stream<Path> engine = Files.walk(Checkout.ROOT.resolve("worker/engine/src/main/java"))) {
      for (Path file :
          Stream.of(worker, core, engine)
              .flatMap(files -> files)
              .filter(Files::isRegularFile)
              .toList()) {
        String source = Files.readString(file);
        assertThat(source.contains(".setTemplateEngine("))
            .as("%s: keep the template engine, which adds --schema to table names", file)
            .isFalse();
        assertThat(commaJoin.matcher(source).results().map(MatchResult::group))
            .as("%s: write 'join', because --schema is not added to a table after a comma", file)
            .isEmpty();
      }
    }
  }

  @Test
  void everyTableHasARuleForDeletionOrABound() throws IOException {
    List<String> firstCells =
        Files.readAllLines(Checkout.ROOT.resolve("sql/README.md")).stream()
            .dropWhile(line -> !line.equals("## What is deleted"))
            .skip(1)
            .takeWhile(line -> !line.startsWith("## "))
            .filter(line -> line.startsWith("| `") && !line.contains("never"))
            .map(line -> line.substring(0, line.indexOf(" | ")))
            .toList();

    assertThat(
            Files.readAllLines(
                Checkout.ROOT.resolve(
                    "worker/common/src/main/resources/dev/lanekeeper/common/jdbc/tables.txt")))
        .isNotEmpty()
        .filteredOn(
            table -> firstCells.stream().noneMatch(cell -> cell.contains("`" + table + "`")))
        .as("tables that sql/README.md lacks under 'What is deleted'")
        .isEmpty();
  }
}
