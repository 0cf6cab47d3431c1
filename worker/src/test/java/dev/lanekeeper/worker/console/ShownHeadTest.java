package dev.lanekeeper.worker.console;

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
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.ReplaceHeadAction;
import dev.lanekeeper.engine.internal.operate.SkipHeadAction;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.worker.operate.CommandHints;
import dev.lanekeeper.worker.operate.GroupReport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** An operator changes the message that the page showed, and no other. */
@ParameterizedClass
@EachDatabase
class ShownHeadTest {
  private static final Operator OPERATOR = new Operator("ada", "because of a test");

  private final ProcessingFixture fixture;
  private final GroupOperations groups;

  ShownHeadTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    groups = new GroupOperations(fixture.database().jdbi(), CommandHints.PLAIN);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void headThatHasChangedIsLeftAlone() {
    park(sequenced("A", 1));
    String seen = headIdentity();
    correct(seen, "{\"by\": \"another operator\"}");

    assertThatThrownBy(() -> skip(seen))
        .isInstanceOf(NotPossibleException.class)
        .hasMessageContaining("has changed since you opened this page");
    assertThatThrownBy(() -> correct(seen, "{}")).isInstanceOf(NotPossibleException.class);
    assertThat(skip(headIdentity())).contains("is a dead letter now");
  }

  @Test
  void correctionMustBeValidJsonAndDifferFromTheOriginal() {
    park(sequenced("A", 1, "{\"n\": 1}"));
    assertThatThrownBy(() -> correct(headIdentity(), "{\r\n\"n\": }"))
        .isInstanceOf(NotPossibleException.class)
        .hasMessageContaining("not valid JSON (line 2, column 6)");
    assertThatThrownBy(() -> correct(headIdentity(), "{ \"n\" : 1.0 }"))
        .isInstanceOf(NotPossibleException.class)
        .hasMessageContaining("the same as before");
  }

  @Test
  void lineBreaksStayAsTheyWere() {
    park(with(sequenced("A", 1, "a\nb"), "CE_contenttype", "text/csv"));
    correct(headIdentity(), "a\r\nc");
    assertThat(body()).isEqualTo("a\nc");
  }

  private String skip(String seen) {
    return groups.execute(key("A"), new SkipHeadAction(ExpectedHead.shown(seen)), OPERATOR);
  }

  private void correct(String seen, String text) {
    groups.execute(
        key("A"),
        new ReplaceHeadAction(ExpectedHead.shown(seen), new EditedPayload(text)::replacing),
        OPERATOR);
  }

  private void park(RawMessage message) {
    fixture.handlerFails();
    fixture.processWithRetries(message);
    fixture.handlerSucceeds();
  }

  private String headIdentity() {
    return ExpectedHead.identity(detail().firstMessage().orElseThrow());
  }

  private String body() {
    return BodyText.decode(detail().firstMessage().orElseThrow().raw().body()).orElseThrow();
  }

  private GroupReport.Detail detail() {
    return new GroupReport(fixture.database().jdbi()).show(key("A")).orElseThrow();
  }
}
