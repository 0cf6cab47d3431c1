package dev.lanekeeper.worker.handler;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.internal.SettingLookup;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.internal.runtime.setup.HandlerSetUp;
import dev.lanekeeper.testing.HandlerJar;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.worker.handler.HandlerResourcesTest.Form;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.Driver;

/** Handlers that use what only PostgreSQL has: its driver's classes, and roles. */
class PostgresHandlersTest {
  private static final Path HANDLERS = Path.of("src/test/resources/handlers");
  private static final String OWN_DRIVER = "brings its own PostgreSQL driver";
  private static final String ROLE_NONE = "set local role none";
  private static final String COPY =
      """
      handle.getConnection().unwrap(org.postgresql.PGConnection.class).getCopyAPI()
          .copyIn("copy doc from stdin", new java.io.StringReader(message.text()));
      """;

  @TempDir Path folder = Path.of("");

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);

  @ParameterizedTest
  @EnumSource(Form.class)
  void handlerStoresJsonbWithTheClassesOfTheDriver(Form form) throws IOException {
    assertThat(errorsOf(form, "Jsonb", source("Jsonb"), "{\"n\":7}")).isEmpty();
    assertThat(fixture.query("select body ->> 'n' from doc")).containsExactly("7");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {COPY, "handle.prepareBatch(\"insert into doc values (?)\").add(body).execute();"})
  void handlerCopiesRowsOrInsertsABatch(String statement) throws IOException {
    assertThat(errorsOf(Form.SOURCE, "Jsonb", jsonbThatRuns(statement), "{\"n\":7}")).isEmpty();
    assertThat(fixture.query("select body ->> 'n' from doc")).containsExactly("7");
  }

  @ParameterizedTest
  @EnumSource(Form.class)
  void errorSaysToRemoveAnOwnDriver(Form form) throws Exception {
    addOwnDriver();

    assertThat(errorsOf(form, "Jsonb", source("Jsonb"), "{}"))
        .singleElement()
        .asString()
        .contains("PGobject", OWN_DRIVER, "remove");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        COPY,
        "body = (PGobject) handle.select(\"select cast('{}' as jsonb)\").map((row, c) -> row.getObject(1)).one();",
        "handle.getConnection().prepareStatement(\"select ?\").setObject(1, body);"
      })
  void eachUseOfAnOwnDriverOnOurConnectionHasThatError(String use) throws Exception {
    addOwnDriver();

    assertThat(errorsOf(Form.JAR, "Jsonb", jsonbThatRuns(use), "{}"))
        .singleElement()
        .asString()
        .contains(OWN_DRIVER);
  }

  @Test
  void handlerKeepsItsOwnDriverWhichIsNotBlamedForOtherErrors() throws Exception {
    addOwnDriver();
    String failure =
        "handle.execute(\"select cast(? as int)\", PGobject.class.getClassLoader().getName());";

    assertThat(errorsOf(Form.JAR, "Jsonb", jsonbThatRuns(failure), "{}"))
        .singleElement()
        .asString()
        .contains("handlers in")
        .doesNotContain(OWN_DRIVER);
  }

  @Test
  void ownDriverIsNotBlamedForAnErrorOfTheDatabaseThatTheHandlerQuotes() throws Exception {
    addOwnDriver();
    String failure =
        """
        try {
          handle.getConnection().prepareStatement("select * from missing").execute();
        } catch (java.sql.SQLException failure) {
          throw new IllegalStateException("lookup failed: " + failure);
        }
        """;

    assertThat(errorsOf(Form.JAR, "Jsonb", jsonbThatRuns(failure), "{}"))
        .singleElement()
        .asString()
        .startsWith("lookup failed: ");
  }

  @Test
  void errorOfOurStatementInTheRoleOfTheHandlerNamesTheCure() throws IOException {
    createTenantRole();

    assertThat(errorsOf(Form.SOURCE, "Tenant", source("Tenant"), tenantBody("result")))
        .singleElement()
        .asString()
        .contains("permission denied for table inbox", ROLE_NONE);
    assertThat(fixture.query("select id from done")).isEmpty();
  }

  /** Only a retry has a count of attempts, which the worker deletes after the handler. */
  @Test
  void retryInTheRoleOfTheHandlerNamesTheCure() throws IOException {
    createTenantRole();
    String failsOnce =
        source("Tenant")
            .replace("return ", "if (message.attempt() == 1) throw new Error(); return ");

    assertThat(errorsOf(Form.SOURCE, "Tenant", failsOnce, tenantBody("nothing")))
        .singleElement()
        .asString()
        .contains("permission denied for table attempt", ROLE_NONE);
  }

  @Test
  void handlerThatEndsItsRoleIsApplied() throws IOException {
    createTenantRole();

    assertThat(errorsOf(Form.SOURCE, "Tenant", source("Tenant"), tenantBody("reset,result")))
        .isEmpty();
    assertThat(fixture.query("select note from done")).containsExactly("app_user");
  }

  @Test
  void missingRightOfTheHandlerItselfIsNotBlamedOnOurStatements() throws IOException {
    createTenantRole();
    execute("revoke all on done from app_user");

    assertThat(errorsOf(Form.SOURCE, "Tenant", source("Tenant"), tenantBody("result")))
        .singleElement()
        .asString()
        .contains("permission denied for table done")
        .doesNotContain(ROLE_NONE);
  }

  /** Runs a handler for one message, and returns the first line of its stored error. */
  private List<String> errorsOf(Form form, String name, String code, String body)
      throws IOException {
    HandlerJar jar = new HandlerJar(folder);
    String handler = name;
    switch (form) {
      case SOURCE -> handler = Files.writeString(folder.resolve(name + ".java"), code).toString();
      case JAR -> jar.source(name, code);
    }
    jar.build("handler.jar");
    HandlerResources resources = HandlerResources.detached(SettingLookup.of(Map.of()));
    try (Handlers handlers =
        new Handlers(List.of(), List.of(folder), List.of(handler), resources)) {
      new HandlerSetUp(fixture.database(), ProcessingFixture.CONSUMER_GROUP)
          .run(handlers.handler());
      fixture.handlerDoes(handlers.handler());
      fixture.processWithRetries(sequenced("A", 1, body));
    }
    return fixture.query("select last_error from held_message").stream()
        .map(ErrorText::brief)
        .toList();
  }

  private static String source(String name) throws IOException {
    return Files.readString(HANDLERS.resolve(name + ".java"));
  }

  private static String jsonbThatRuns(String statement) throws IOException {
    return source("Jsonb")
        .replace("handle.execute(\"insert into doc values (?)\", body);", statement);
  }

  private void addOwnDriver() throws IOException, URISyntaxException {
    Files.copy(
        Path.of(Driver.class.getProtectionDomain().getCodeSource().getLocation().toURI()),
        folder.resolve("postgresql.jar"));
  }

  private static String tenantBody(String actions) {
    return "{\"id\":\"e1\",\"do\":\"" + actions + "\"}";
  }

  /** All databases of the server share their roles. */
  private void createTenantRole() {
    execute("do 'begin create role app_user; exception when duplicate_object then null; end'");
    execute("create table done (id text, g text, note text)");
    execute("grant all on done to app_user");
  }

  private void execute(String sql) {
    fixture.database().jdbi().useHandle(handle -> handle.execute(sql));
  }
}
