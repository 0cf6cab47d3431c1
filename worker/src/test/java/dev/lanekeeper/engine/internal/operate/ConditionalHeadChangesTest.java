package dev.lanekeeper.engine.internal.operate;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.with;
import static dev.lanekeeper.testing.ProcessingFixture.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.BodyText;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.worker.operate.ConditionalHeadChanges;
import dev.lanekeeper.worker.operate.GroupReport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** An operator changes the message that the page showed, and no other. */
@ParameterizedClass
@EachDatabase
class ConditionalHeadChangesTest {
  private static final Operator OPERATOR = new Operator("ada", "because of a test");

  private final ProcessingFixture fixture;
  private final ConditionalHeadChanges heads;

  ConditionalHeadChangesTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    heads = new ConditionalHeadChanges(fixture.database().jdbi(), CommandHints.PLAIN);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void headThatHasChangedIsLeftAlone() {
    park(sequenced("A", 1));
    String seen = headIdentity();
    heads.correct(key("A"), seen, "{\"by\": \"another operator\"}", OPERATOR);

    assertThatThrownBy(() -> heads.skip(key("A"), seen, OPERATOR))
        .isInstanceOf(NotPossibleException.class)
        .hasMessageContaining("has changed since you opened this page");
    assertThatThrownBy(() -> heads.correct(key("A"), seen, "{}", OPERATOR))
        .isInstanceOf(NotPossibleException.class);
    assertThat(heads.skip(key("A"), headIdentity(), OPERATOR)).contains("is a dead letter now");
  }

  @Test
  void correctionMustBeValidJsonAndDifferFromTheOriginal() {
    park(sequenced("A", 1, "{\"n\": 1}"));
    assertThatThrownBy(() -> heads.correct(key("A"), headIdentity(), "{\r\n\"n\": }", OPERATOR))
        .isInstanceOf(NotPossibleException.class)
        .hasMessageContaining("not valid JSON (line 2, column 6)");
    assertThatThrownBy(() -> heads.correct(key("A"), headIdentity(), "{ \"n\" : 1.0 }", OPERATOR))
        .isInstanceOf(NotPossibleException.class)
        .hasMessageContaining("the same as before");
  }

  @Test
  void lineBreaksStayAsTheyWere() {
    park(with(sequenced("A", 1, "a\nb"), "CE_contenttype", "text/csv"));
    heads.correct(key("A"), headIdentity(), "a\r\nc", OPERATOR);
    assertThat(body()).isEqualTo("a\nc");
  }

  private void park(RawMessage message) {
    fixture.handlerFails();
    fixture.processWithRetries(message);
    fixture.handlerSucceeds();
  }

  private String headIdentity() {
    return ConditionalHeadChanges.identity(detail().firstMessage().orElseThrow());
  }

  private String body() {
    return BodyText.decode(detail().firstMessage().orElseThrow().raw().body()).orElseThrow();
  }

  private GroupReport.Detail detail() {
    return new GroupReport(fixture.database().jdbi()).show(key("A")).orElseThrow();
  }
}
