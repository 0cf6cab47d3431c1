package dev.lanekeeper.worker.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageBuilder;
import dev.lanekeeper.api.internal.SettingLookup;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.testing.HandlerJar;
import dev.lanekeeper.worker.handler.ledger.LedgerProvider;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Handlers that are named by their source file or their class. */
class HandlersWithoutProviderTest {
  private static final String IMPORTS =
      "package shop; import dev.lanekeeper.api.*; import java.util.*; import org.jdbi.v3.core.*;\n";
  private static final String ECHO =
      "public Optional<String> handle(Message m, Handle h) { return Optional.of(m.json().text(\"/id\")); }";
  private static final Message MESSAGE =
      new MessageBuilder("A", new DedupKey("/test", "1"), "t").json("{\"id\": \"x\"}").build();

  @TempDir Path folder = Path.of("");
  @AutoClose private final Handle database = Jdbi.open("jdbc:h2:mem:");

  enum Form {
    SOURCE,
    CLASS
  }

  @ParameterizedTest
  @EnumSource(Form.class)
  void eachKindOfHandlerIsLoaded(Form form) throws Exception {
    try (Handlers plain = open(form, "class Shop implements MessageHandler {" + ECHO + "}")) {
      assertThat(plain.handler().handle(MESSAGE, database)).contains("x");
    }
    try (Handlers batch =
        open(
            form,
            "class Shop implements BatchHandler { public void handleBatch(List<Message> m, Handle h) {} }")) {
      assertThat(batch.handler()).isInstanceOf(BatchHandler.class);
    }
    try (Handlers effect =
        open(
            form,
            "class Shop implements EffectHandler { public Optional<String> call(Message m, IdempotencyKey k) { return Optional.empty(); } }")) {
      assertThat(((EffectHandler) effect.handler()).hasEffect(MESSAGE)).isTrue();
    }
  }

  @ParameterizedTest
  @EnumSource(Form.class)
  void classThatCannotBeCreatedIsRefused(Form form) {
    assertRefused(() -> open(form, "class Shop {}"), "MessageHandler");
    assertRefused(
        () -> open(form, "record Shop(int a) implements MessageHandler {" + ECHO + "}"),
        "constructor without parameters");
    assertRefused(
        () -> open(form, "class Shop implements MessageHandler { int a = 1 / 0;" + ECHO + "}"),
        "by zero");
  }

  @Test
  void sourceMayHaveAnyNameAndAByteOrderMarkAndNothingIsWrittenBesideIt() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("my shop.java"),
            "\uFEFF"
                + IMPORTS
                + "record Helper() {}\r\npublic class Shop implements MessageHandler {"
                + ECHO
                + "}");
    try (Handlers handlers = select(List.of(), file.toString())) {
      assertThat(handlers.handler().handle(MESSAGE, database)).contains("x");
    }
    assertThat(folder.toFile().list()).containsExactly("my shop.java");
    assertThat(Handlers.recordedNames(List.of(file.toString(), "shop.Shop")))
        .containsExactly("my shop.java", "shop.Shop");
  }

  @Test
  void errorsOfASourceNameItsFileAndLine() {
    assertRefused(
        () -> open(Form.SOURCE, "class Shop {\n Strin name;\n}"),
        "Shop.java:3: cannot find symbol, symbol: class Strin");
    assertRefused(
        () -> open(Form.SOURCE, "import tools.jackson.databind.JsonNode;"),
        "Shop.java:2: package tools.jackson.databind does not exist");
    assertRefused(
        () ->
            open(
                Form.SOURCE,
                "class A implements MessageHandler {" + ECHO + "} class B extends A {}"),
        "found: [shop.A, shop.B]");
    assertRefused(() -> select(List.of(), "Missing.java"), "Missing.java: there is no such file");
  }

  @Test
  void jarWithoutAProviderListsItsClassesAndLeavesOtherNamesAlone() {
    Path jar = jar("class Shop implements MessageHandler {" + ECHO + "}");
    assertRefused(() -> select(List.of(jar), "Shop"), "found: ledger (built in), shop.Shop (");
    try (Handlers handlers = select(List.of(jar), "ledger")) {
      assertThat(handlers.description()).isEqualTo("ledger (built in)");
    }
  }

  @Test
  void sourceUsesLibrariesAndOnlyTheNeighboursThatItNeeds() throws Exception {
    Path library =
        new HandlerJar(folder)
            .source("lib.Tax", "package lib; public class Tax { public int rate = 3; }")
            .source("shop.Fee", "package shop; class Fee { int cents = 0; }")
            .build("lib.jar");
    write(
        "shop/Fee.java",
        IMPORTS + "class Fee implements MessageHandler { int cents = 20;" + ECHO + "}");
    write("shop/Broken.java", "no Java");
    write("prices/Base.java", "package prices; public class Base { public int cents = 100; }");
    String shop =
        write(
            "shop/Shop.java",
            returning("new prices.Base().cents + new Fee().cents + new lib.Tax().rate"));
    try (Handlers handlers = select(List.of(library), shop)) {
      assertThat(handlers.handler().handle(MESSAGE, database)).contains("123");
    }
    write("shop/Fee.java", IMPORTS + "class Fee { Int cents; }");
    assertRefused(() -> select(List.of(library), shop), "Fee.java:2: cannot find symbol");
  }

  @Test
  void completeSourceIgnoresANeighbourWithANameOfTheApi() throws Exception {
    write("Message.java", "package shop; class Message {}");
    try (Handlers handlers = select(List.of(), write("Shop.java", returning("1")))) {
      assertThat(handlers.handler().handle(MESSAGE, database)).contains("1");
    }
  }

  @Test
  void sourceInAnotherEncodingIsRefused() throws IOException {
    Path file = Files.write(folder.resolve("Shop.java"), new byte[] {(byte) 0xff});
    assertRefused(() -> select(List.of(), file.toString()), "Shop.java; save the file as UTF-8");
  }

  @Test
  void nameWithoutItsExtensionSuggestsTheFile() throws IOException {
    String file = write("Wallet.java", "");
    assertRefused(
        () -> select(List.of(), file.replace(".java", "")), "did you mean '" + file + "'?");
  }

  @Test
  void jarOfANewerJdkShowsHowToBuildIt() throws IOException {
    Path jar = jar("class Shop implements MessageHandler {" + ECHO + "}");
    try (FileSystem entries = FileSystems.newFileSystem(jar)) {
      byte[] code = Files.readAllBytes(entries.getPath("shop/Shop.class"));
      code[7] = Byte.MAX_VALUE; // The major version.
      Files.write(entries.getPath("shop/Shop.class"), code);
    }
    assertRefused(() -> select(List.of(jar), "shop.Shop"), "javac --release 25");
  }

  @ParameterizedTest
  @EnumSource(Form.class)
  void digestChangesOnlyWithTheCode(Form form) throws IOException {
    String code = "class Shop implements MessageHandler {" + ECHO + "}";
    try (Handlers first = open(form, code);
        Handlers again = open(form, code);
        Handlers changed = open(form, code.replace("/id", "/no"))) {
      assertThat(first.build().code())
          .hasSize(8)
          .isEqualTo(again.build().code())
          .isNotEqualTo(changed.build().code());
    }
  }

  @Test
  void digestOfTheSettingsLeavesOutSecrets() {
    Path jar =
        jar(
            "class Shop implements MessageHandler { Shop(HandlerSettings s) { s.decimal(\"fee\"); s.secret(\"key\"); }"
                + ECHO
                + "}");
    assertThat(settingsDigest(jar, "1", "a"))
        .isEqualTo(settingsDigest(jar, "1", "b"))
        .isNotEqualTo(settingsDigest(jar, "2", "a"));
  }

  private static String settingsDigest(Path jar, String fee, String key) {
    try (Handlers handlers =
        new Handlers(
            List.of(),
            List.of(jar),
            List.of("shop.Shop"),
            HandlerResources.detached(SettingLookup.of(Map.of("fee", fee, "key", key))))) {
      return handlers.build().settings();
    }
  }

  private static String returning(String expression) {
    return IMPORTS
        + "class Shop implements MessageHandler { public Optional<String> handle(Message m, Handle h) { return Optional.of(String.valueOf("
        + expression
        + ")); } }";
  }

  private String write(String name, String code) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    return Files.writeString(file, code).toString();
  }

  private Handlers open(Form form, String code) throws IOException {
    return switch (form) {
      case SOURCE ->
          select(
              List.of(), Files.writeString(folder.resolve("Shop.java"), IMPORTS + code).toString());
      case CLASS -> select(List.of(jar(code)), "shop.Shop");
    };
  }

  private Path jar(String code) {
    return new HandlerJar(folder)
        .source("shop.Shop", IMPORTS + code)
        .build(UUID.randomUUID() + ".jar");
  }

  private static Handlers select(List<Path> paths, String name) {
    return new Handlers(
        List.of(new LedgerProvider()),
        paths,
        List.of(name),
        HandlerResources.detached(SettingLookup.of(Map.of())));
  }

  private static void assertRefused(Callable<Handlers> load, String reason) {
    assertThatThrownBy(load::call)
        .isInstanceOfSatisfying(
            ProgramException.class,
            failure -> assertThat(failure.category()).isEqualTo(ErrorCategory.CONFIGURATION))
        .hasMessageContaining(reason);
  }
}
