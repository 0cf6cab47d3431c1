package dev.lanekeeper.core.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.core.store.blocked.ErrorPattern;
import java.io.IOException;
import java.sql.SQLException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ErrorTextTest {

  @Test
  void rejectionTextIsOnlyTheHandlersMessage() {
    assertThat(ErrorText.of(new RejectedMessageException("the amount is negative")))
        .isEqualTo("the amount is negative");
  }

  @Test
  void wrapperWithoutItsOwnMessageIsOmitted() {
    Exception wrapped = new IllegalStateException(new IOException("connection refused"));
    assertThat(ErrorText.brief(wrapped)).isEqualTo("connection refused");
  }

  @Test
  void causesAndTheStackTraceFollowTheMessage() {
    Exception failure = new IllegalStateException("not booked", new IOException("disk full"));

    assertThat(ErrorText.of(failure))
        .startsWith(
            "not booked\ncaused by disk full\nstack trace:\njava.lang.IllegalStateException\n  at ")
        .contains("ErrorTextTest.java:", "caused by java.io.IOException");
  }

  @Test
  void handlersFrameSurvivesALongMessageAndADeepFramework() {
    Exception failure = new IllegalStateException("x".repeat(9000));
    failure.setStackTrace(
        IntStream.rangeClosed(0, 300)
            .mapToObj(line ->
                new StackTraceElement(
                    line < 300 ? "org.orm.Session" : "com.shop.Handler", "run", "A.java", line))
            .toArray(StackTraceElement[]::new));

    assertThat(ErrorText.of(failure))
        .hasSize(4000)
        .startsWith("xxx")
        .contains("(A.java:0)")
        .endsWith("com.shop.Handler.run(A.java:300)");
  }

  @Test
  void failureWithoutAMessageAndAMissingClassAreExplained() {
    assertThat(ErrorText.brief(new NullPointerException()))
        .isEqualTo("the handler failed without a message");
    assertThat(ErrorText.brief(new NoClassDefFoundError("com/example/Points")))
        .isEqualTo("a class is missing or does not fit: com/example/Points");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void errorOfMyBatisShowsItsCause(String lineBreak) {
    SQLException cause = new SQLException("Data too long for column 'sku'");
    String message =
        String.join(
            lineBreak,
            "",
            "### Error updating database.  Cause: " + cause,
            "### The error may involve Stock.add-Inline",
            "### Cause: " + cause);

    assertThat(ErrorText.brief(new IllegalStateException(message, cause)))
        .isEqualTo(cause.getMessage());
    assertThat(ErrorPattern.of(message, "A").text())
        .as("as earlier versions stored it")
        .isEqualTo("Data too long for column *");
  }

  @Test
  void leadingLineBreakDoesNotHideAMessage() {
    assertThat(ErrorText.brief(new IllegalStateException("\n  no stock\nin Berlin")))
        .isEqualTo("no stock");
  }

  @Test
  void errorsOfEarlierVersionsAreShownWithoutTheirClass() {
    assertThat(
            ErrorText.brief("dev.lanekeeper.api.RejectedMessageException: too late\ncaused by x"))
        .isEqualTo("too late");
    assertThat(ErrorText.brief("java.lang.NullPointerException"))
        .isEqualTo("the handler failed without a message");
    assertThat(ErrorText.brief("api.example.com: no answer"))
        .isEqualTo("api.example.com: no answer");
  }

  @Test
  void thousandsOfDottedWordsDoNotOverflowTheStack() {
    String packages = "a.".repeat(50_000);

    assertThat(ErrorText.brief(packages + "Failure: broken")).isEqualTo("broken");
  }
}
