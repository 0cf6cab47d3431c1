package dev.lanekeeper.program.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MariaDbTranslatorTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "select current_timestamp as now | select current_timestamp(6) as now",
        "current_timestamp - cast(:s as double precision) * interval '1' second"
            + " | current_timestamp(6) - interval :s second",
        "select current_schema | select database()",
        "order by a nulls first, b fetch first :n rows only | order by a, b limit :n",
        "offset :n rows fetch first 1 row only) | limit 1 offset :n)",
        "insert into t (a, b) values (:a, :b) on conflict do nothing"
            + " | insert into t (a, b) values (:a, :b) on duplicate key update t.a = t.a",
        "where not exists (select 1 | where not exists (select /*+ no_semijoin() */ 1",
      })
  void wordsOfPostgresqlAreSpelledInAnotherWay(String written, String spelled) {
    assertThat(new MariaDbTranslator(Optional.empty()).translate(written)).isEqualTo(spelled);
  }

  @Test
  void tablesAreInTheDatabaseThatWasAskedFor() {
    assertThat(
            new MariaDbTranslator(Optional.of("a`$b"))
                .translate(
                    "select current_schema from inbox join effect on true where exists (select 1 from"
                        + " information_schema.tables) for update skip locked"))
        .isEqualTo(
            "select 'a`$b' from `a``$b`.inbox join `a``$b`.effect on true where exists (select 1 from"
                + " information_schema.tables) for update skip locked");
  }

  @ParameterizedTest
  @CsvSource({
    "11.4.5-MariaDB, false",
    "10.6.0-MariaDB, false",
    "10.5.29-MariaDB-log, true",
    "8.4.3, false",
    "8.0.19, false",
    "8.0.18, true",
    "5.7.44-log, true"
  })
  void serversWithoutSkipLockedAreTooOld(String version, boolean isTooOld) {
    assertThat(MariaDbConnector.isTooOld(version)).isEqualTo(isTooOld);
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
