package dev.lanekeeper.worker.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageBuilder;
import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.api.internal.SettingLookup;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.process.HandlerCode;
import dev.lanekeeper.testing.HandlerJar;
import io.micrometer.common.KeyValue;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What handlers get from the worker: settings, the outbox, meters and libraries. */
class HandlerResourcesTest {
  private static final String IMPORTS =
      "import dev.lanekeeper.api.*; import io.micrometer.core.instrument.*; import java.util.*;\n";
  private static final Message MESSAGE =
      new MessageBuilder("A", new DedupKey("/test", "1"), "t").json("{}").build();

  private final HandlerResources resources =
      HandlerResources.detached(SettingLookup.of(Map.of("name", "taken")));
  @TempDir Path folder = Path.of("");
  @AutoClose private final Handle database = Jdbi.open("jdbc:h2:mem:");

  enum Form {
    SOURCE,
    JAR
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SOURCE | HandlerSettings s, Outbox o, MeterRegistry m | true",
        "JAR | MeterRegistry m, Outbox o, HandlerSettings s | true",
        "SOURCE | MeterRegistry m, HandlerSettings s | false"
      })
  void constructorTakesThemInAnyOrder(Form form, String parameters, boolean takesOutbox)
      throws IOException {
    try (Handlers handlers =
        open(
            form,
            "Stock(MeterRegistry m) {} Stock("
                + parameters
                + ") { m.counter(s.text(\"name\"), Tags.of(\"a\", \"b\")).increment(); }")) {
      assertThat(resources.meters().get("taken").counter().count()).isEqualTo(1);
      assertThat(handlers.takesOutbox()).isEqualTo(takesOutbox);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Stock() {} | Outbox o",
        "Stock() {} Stock(HandlerSettings s) {} | HandlerSettings s, Outbox o"
      })
  void longestConstructorIsCalled(String shorter, String parameters) throws Exception {
    try (Handlers handlers =
        open(Form.JAR, shorter + " Stock(" + parameters + ") { result = \"longest\"; }")) {
      assertThat(handlers.handler().handle(MESSAGE, database)).contains("longest");
      assertThat(handlers.takesOutbox()).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Stock(Outbox o) {} | 1",
        "Stock() {} Stock(HandlerSettings s) {} | 0",
        "Stock(String forTests) {} | 0"
      })
  void unusedConstructorWithAFurtherResourceCausesAWarning(String others, int warnings)
      throws IOException {
    try (Handlers handlers =
        open(Form.SOURCE, others + " Stock(HandlerSettings s, MeterRegistry m) {}")) {
      assertThat(handlers.warnings())
          .hasSize(warnings)
          .allMatch(warning -> warning.text().contains("so Stock(Outbox) is not called"));
    }
  }

  @Test
  void choiceBetweenEqualConstructorsIsNotGuessed() {
    assertThatThrownBy(() -> open(Form.JAR, "Stock(Outbox o) {} Stock(MeterRegistry m) {}"))
        .hasMessageContaining("leave only one");
  }

  @Test
  void constructorCannotSend() {
    assertThatThrownBy(() ->
            open(
                Form.JAR,
                "Stock(Outbox o) throws Exception { o.send((java.sql.Connection) null, \"a\", \"b\", \"c\", \"{}\"); }"))
        .hasMessageContaining("cannot send yet");
  }

  @Test
  void providerCannotTakeTheOutboxAfterTheRelayWasDecided() {
    CreationContext context = new CreationContext(resources);
    context.close();

    assertThatThrownBy(() -> context.get(Outbox.class))
        .hasMessageContaining("in initialize or create");
  }

  @ParameterizedTest
  @EnumSource(Form.class)
  void handlerKeepsItsOwnMicrometerButCannotTakeOurRegistry(Form form) throws Exception {
    for (Class<?> type : List.of(MeterRegistry.class, KeyValue.class)) {
      Files.copy(
          Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()),
          folder.resolve(type.getSimpleName() + ".jar"));
    }

    try (Handlers handlers =
        open(
            form,
            "Stock() { result = Metrics.counter(\"own\").getClass().getClassLoader().getName(); }")) {
      assertThat(handlers.handler().handle(MESSAGE, database).orElseThrow()).startsWith("handler");
    }
    assertThatThrownBy(() -> open(form, "Stock(MeterRegistry m) {}"))
        .hasMessageContainingAll("its own Micrometer", "scope provided");
  }

  @ParameterizedTest
  @ValueSource(strings = {"tools.jackson.databind.json.JsonMapper.shared()", "Json.MAPPER"})
  void eachAttemptWithALibraryOfTheWorkerSaysWhereItBelongs(String use) throws IOException {
    try (Handlers handlers =
        open(
            Form.JAR,
            "interface Json { Object MAPPER = tools.jackson.databind.json.JsonMapper.shared(); }"
                + "public Optional<String> messageGroupOf(Message m) { return Optional.of("
                + use
                + ".toString()); }")) {
      for (int attempt = 1; attempt <= 2; attempt++) {
        assertThatThrownBy(
                () -> HandlerCode.guarded(() -> handlers.handler().messageGroupOf(MESSAGE)))
            .satisfies(failure ->
                assertThat(ErrorText.brief(failure))
                    .contains("shares only", "jdbi3-core", "--handlers-path"));
      }
    }
  }

  @Test
  void startWithALibraryOfTheWorkerSaysWhereItBelongs() {
    assertThatThrownBy(
            () -> open(Form.JAR, "Object json = tools.jackson.databind.json.JsonMapper.shared();"))
        .hasMessageContainingAll("JsonMapper", "shares only");
  }

  private Handlers open(Form form, String members) throws IOException {
    String code =
        IMPORTS
            + "class Stock implements MessageHandler { String result = \"\"; "
            + members
            + " public Optional<String> handle(Message m, org.jdbi.v3.core.Handle h) { return Optional.of(result); } }";
    HandlerJar jar = new HandlerJar(folder);
    String name = "Stock";
    switch (form) {
      case SOURCE -> name = Files.writeString(folder.resolve("Stock.java"), code).toString();
      case JAR -> jar.source(name, code);
    }
    jar.build("stock.jar");
    return new Handlers(List.of(), List.of(folder), List.of(name), resources);
  }
}
