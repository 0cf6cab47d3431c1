package dev.lanekeeper.common.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StatementTranslatorTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "select current_timestamp as now | select utc_timestamp(6) as now",
        "current_timestamp - cast(:s as double precision) * interval '1' second"
            + " | utc_timestamp(6) - interval :s second",
        "select current_schema | select database()",
        "order by a nulls first, b fetch first :n rows only | order by a, b limit :n",
        "offset :n rows fetch first 1 row only) | limit 1 offset :n)",
        "insert into t (a, b) values (:a, :b) on conflict do nothing"
            + " | insert into t (a, b) values (:a, :b) on duplicate key update t.a = t.a",
        "where not exists (select 1 | where not exists (select /*+ no_semijoin() */ 1",
      })
  void postgresqlSyntaxIsTranslated(String written, String spelled) {
    assertThat(MariaDbTranslator.translate(written)).isEqualTo(spelled);
  }

  /** A tilde marks each place for the schema. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "select message_group from ~message_group left join ~inbox on inbox.topic = name",
        "with advanced as (update ~message_group set a = 1) insert into ~inbox select * from advanced",
        "delete from\n  ~worker using ~attempt where a is distinct from message_group",
        "select extract(minute from settled_at), 'from inbox' from ~inbox for update of inbox",
        "select 1 -- the group's row\n from ~outbox_group where name = 'a'",
        "select * from pg_class join public.worker on true join worker_shift on true",
        "insert into ~outbox values (1) on duplicate key update message_group = 1"
      })
  void onlyOwnTablesAreQualified(String sql) {
    var translator =
        new StatementTranslator(DatabaseProduct.POSTGRESQL, Optional.of(new SchemaName("own")));
    assertThat(translator.translate(sql.replace("~", ""))).isEqualTo(sql.replace("~", "\"own\"."));
  }

  @Test
  void tablesAreInTheDatabaseThatWasAskedFor() {
    assertThat(
            new StatementTranslator(DatabaseProduct.MARIADB, Optional.of(new SchemaName("a`$b")))
                .translate(
                    "select current_schema from inbox join effect on true where exists (select 1 from"
                        + " information_schema.tables) for update skip locked"))
        .isEqualTo(
            "select _utf8mb4 x'61602462' from `a``$b`.inbox join `a``$b`.effect on true where exists (select 1 from"
                + " information_schema.tables) for update skip locked");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "create table t (n int) | true",
        "/* by a tool */ ALTER table t drop n | true",
        "create temporary table t (n int) | false",
        "drop temporary table t | false",
        "insert into t values ('create table') | false",
        "select 1 | false"
      })
  void statementsThatCommitAreKnown(String sql, boolean commits) {
    assertThat(ImplicitCommit.isCausedBy(sql)).isEqualTo(commits);
  }
}
