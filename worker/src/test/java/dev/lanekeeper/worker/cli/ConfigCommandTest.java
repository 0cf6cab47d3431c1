package dev.lanekeeper.worker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.program.Program;
import dev.lanekeeper.testing.HandlerJar;
import dev.lanekeeper.testing.Tool;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the output of {@code config show} and {@code config check}. */
class ConfigCommandTest {
  private static final String PASSWORD = "open-sesame";

  @TempDir private Path folder = Path.of("");

  @Test
  void showReportsTheOriginOfEachSetting() throws IOException {
    Path file = file("concurrency=8\nmax-attempts=7\n");
    Result run =
        run(
            Map.of("LANEKEEPER_MAX_ATTEMPTS", "6", "LANEKEEPER_TLS", "true"),
            "show",
            "--origin",
            "--config",
            file.toString(),
            "--topic",
            "orders",
            "--no-purge");

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.row("topic")).isEqualTo("orders flag");
    assertThat(run.row("purge")).isEqualTo("false flag");
    assertThat(run.row("max-attempts")).isEqualTo("6 LANEKEEPER_MAX_ATTEMPTS in the environment");
    assertThat(run.row("tls")).isEqualTo("true LANEKEEPER_TLS in the environment");
    assertThat(run.row("concurrency")).isEqualTo("8 concurrency in " + file);
    assertThat(run.row("invisible-time")).isEqualTo("10s default");
    assertThat(run.row("db-pool-size")).isEqualTo("--concurrency + 3 default");
    assertThat(run(Map.of(), "show").row("topic")).isEqualTo("ledger");
  }

  @Test
  void showSupportsJsonOutput() {
    Result run = run(Map.of(), "show", "--origin", "--output", "json", "--mode", "push");
    JsonNode settings = JsonMapper.shared().readTree(run.out());
    assertThat(settings.valueStream())
        .anySatisfy(setting -> {
          assertThat(setting.path("setting").asString()).isEqualTo("mode");
          assertThat(setting.path("value").asString()).isEqualTo("push");
          assertThat(setting.path("origin").asString()).isEqualTo("flag");
        });
  }

  @Test
  void secretsAreMaskedForEverySource() throws IOException {
    Path secret = Files.writeString(folder.resolve("secret"), PASSWORD);
    Map<String, String> environment =
        Map.of(
            "LANEKEEPER_DB_PASSWORD",
            PASSWORD,
            "LANEKEEPER_ACCESS_KEY",
            PASSWORD,
            "LANEKEEPER_SECRET_KEY_FILE",
            secret.toString(),
            "LANEKEEPER_DB",
            "jdbc:postgresql://host/db?user=me&password=" + PASSWORD);

    Result shown = run(environment, "show", "--origin");
    assertThat(shown.out() + shown.err()).doesNotContain(PASSWORD);
    assertThat(shown.row("db-password")).isEqualTo("*** LANEKEEPER_DB_PASSWORD in the environment");
    assertThat(shown.row("secret-key"))
        .isEqualTo("*** LANEKEEPER_SECRET_KEY_FILE in the environment");
    assertThat(shown.row("db")).startsWith("jdbc:postgresql://host/db?user=me&password=***");

    Result wrong = run(environment, "check", "--max-attempts", "0");
    assertThat(wrong.exitCode()).isEqualTo(64);
    assertThat(wrong.out() + wrong.err()).doesNotContain(PASSWORD);
  }

  @Test
  void httpSigningSecretAndUrlTokenAreMasked() throws IOException {
    Path secret = Files.writeString(folder.resolve("signing"), "whsec_" + PASSWORD);
    String[] arguments = {
      "show",
      "--verbose",
      "--handler=http",
      "--http-url=https://shop.example/events?token=" + PASSWORD,
      "--http-secret-file=" + secret
    };
    Result shown = run(Map.of(), arguments);
    assertThat(shown.exitCode()).isZero();
    assertThat(shown.row("http-url")).isEqualTo("https://shop.example/events?token=***");
    assertThat(shown.row("http-secret-file")).isEqualTo(secret.toString());
    assertThat(shown.out() + shown.err()).doesNotContain(PASSWORD);

    arguments[0] = "check";
    Result wrong = run(Map.of(), arguments);
    assertThat(wrong.exitCode()).isEqualTo(78);
    assertThat(wrong.err()).contains("the text after whsec_ is not base64");
    assertThat(wrong.out() + wrong.err()).doesNotContain(PASSWORD);
  }

  @ParameterizedTest
  @CsvSource({
    "--handler=http, 12 default",
    "--handler=ledger, 5 default",
    "'--handler=http,ledger', 5 default",
    "--handler=http --max-attempts=5, 5 flag"
  })
  void showHasTheAttemptsOfTheSelectedHandler(String options, String row) {
    Result shown = run(Map.of(), ("show --origin " + options).split(" ", -1));

    assertThat(shown.row("max-attempts")).isEqualTo(row);
  }

  @Test
  void showHasTheSettingsOfOneAtATime() {
    Result shown = run(Map.of("LANEKEEPER_ONE_AT_A_TIME", "true"), "show");

    assertThat(List.of("receive-batch", "concurrency", "messages-per-transaction", "defer-after"))
        .map(shown::row)
        .containsExactly("1", "1", "1", "off");
  }

  @ParameterizedTest
  @CsvSource({
    "--receive-batch=2, --receive-batch 2 contradicts --one-at-a-time",
    "--concurrency=16, --concurrency 16 contradicts --one-at-a-time",
    "--messages-per-transaction=32, --messages-per-transaction 32 contradicts --one-at-a-time",
    "--defer-after=50ms, --defer-after 50ms contradicts --one-at-a-time",
    "'--topic=a,b', --one-at-a-time needs one --topic",
    "--mode=pull, --one-at-a-time needs --mode simple or push"
  })
  void oneAtATimeRefusesASettingThatContradictsIt(String option, String error) throws IOException {
    Result asFlag = run(Map.of(), "check", "--one-at-a-time", option);
    Result inFile =
        run(Map.of(), "check", "--one-at-a-time", "--config=" + file(option.substring(2)));

    assertThat(asFlag.exitCode()).isEqualTo(64);
    assertThat(List.of(asFlag, inFile)).allMatch(result -> result.err().contains(error));
  }

  @Test
  void oneAtATimeRefusesTheConcurrencyOfItsTopic() throws IOException {
    Path file = file("one-at-a-time=true\ntopic=a\ntopics.a.concurrency=4");

    assertThat(run(Map.of(), "check", "--config=" + file).err()).contains("--concurrency 4 contra");
  }

  @ParameterizedTest
  @CsvSource({
    "true, --one-at-a-time, off",
    "false, --one-at-a-time, off",
    "true, --one-at-a-time=false, 50ms",
    "true, --no-one-at-a-time, 50ms"
  })
  void flagOfOneAtATimeOverridesItsVariable(String variable, String flag, String deferAfter) {
    Result shown = run(Map.of("LANEKEEPER_ONE_AT_A_TIME", variable), "show", flag);

    assertThat(shown.row("defer-after")).isEqualTo(deferAfter);
  }

  @Test
  void oneAtATimeAcceptsTheValuesThatItSets() {
    Result run =
        run(
            Map.of("LANEKEEPER_CONCURRENCY", "16", "LANEKEEPER_DEFER_AFTER", "OFF"),
            "check",
            "--one-at-a-time",
            "--mode=push",
            "--concurrency=1");

    assertThat(run).isEqualTo(new Result(0, "the settings are valid\n", ""));
  }

  @Test
  void warningOfAPlainSigningSecretHasACommandThatMakesAGoodOne() throws Exception {
    Path secret = Files.writeString(folder.resolve("FILE"), PASSWORD.repeat(3));
    String[] check = {
      "check",
      "--handler=http",
      "--on-unknown-effect=park",
      "--http-url=https://shop.example/",
      "--http-secret-file=" + secret
    };

    Result plain = run(Map.of(), check);
    assertThat(plain.exitCode()).isZero();
    assertThat(plain.err()).contains("warning: ", "whsec_", "base64").doesNotContain(PASSWORD);

    String command = plain.err().substring(plain.err().indexOf("echo "));
    Tool.at(Path.of("sh")).run(folder, "-c", command);
    assertThat(secret).content().matches("whsec_[A-Za-z0-9+/]{43}=\n");
    assertThat(run(Map.of(), check).err()).isEmpty();
  }

  @Test
  void valuesOfTheHeadersFileAreNeverShown() throws IOException {
    Path headers = Files.writeString(folder.resolve("headers"), "Host: " + PASSWORD);
    Map<String, String> environment =
        Map.of(
            "LANEKEEPER_HANDLER", "http",
            "LANEKEEPER_HTTP_URL", "https://shop.example/",
            "LANEKEEPER_HTTP_HEADERS_FILE", headers.toString());

    Result shown = run(environment, "show");
    Result checked = run(environment, "check", "--verbose");

    assertThat(shown.row("http-headers-file")).isEqualTo(headers.toString());
    assertThat(checked.exitCode()).isEqualTo(78);
    assertThat(checked.err()).contains(headers + " cannot be used: line 1");
    assertThat(shown.out() + shown.err() + checked.out() + checked.err()).doesNotContain(PASSWORD);
  }

  @Test
  void removedSettingIsRefusedWithItsSuccessor() throws IOException {
    Result flag = run(Map.of(), "check", "--admin-endpoint=localhost:9876");
    Result line = run(Map.of(), "check", "--config=" + file("admin-endpoint=localhost:9876"));
    Result variable = run(Map.of("LANEKEEPER_ADMIN_ENDPOINT", "localhost:9876"), "check");

    assertThat(flag.exitCode()).isNotZero();
    assertThat(flag.err()).contains("'--admin-endpoint'; it was removed, use --name-server");
    assertThat(line.exitCode()).isEqualTo(78);
    assertThat(line.err()).contains("'admin-endpoint'; it was removed, use name-server");
    assertThat(variable.exitCode()).isEqualTo(78);
    assertThat(variable.err())
        .contains("'LANEKEEPER_ADMIN_ENDPOINT'; it was removed, use LANEKEEPER_NAME_SERVER");
  }

  @Test
  void checkReportsAllErrorsAtOnce() throws IOException {
    Path file =
        file("max-atempts=5\nzebra=1\nconcurrency=many\ndb-password=x\ninvisible-time=1s\n");
    Result run =
        run(
            Map.of(
                "LANEKEEPER_DRAIN_TIMEOUT", "soon",
                "LANEKEEPER_TOPICS", "a",
                "LANEKEEPER_ACCESS_KEY", "alone",
                "LANEKEEPER_RECEIVE_BATCH", "33"),
            "check",
            "--config",
            file.toString());

    assertThat(run.exitCode()).isEqualTo(78);
    assertThat(run.err())
        .contains("unknown variable 'LANEKEEPER_TOPICS'; did you mean 'LANEKEEPER_TOPIC'?\n")
        .contains(file + ": unknown setting 'max-atempts'; did you mean 'max-attempts'?\n")
        .contains(file + ": unknown setting 'zebra'\n")
        .contains(file + ": 'db-password' is a secret and cannot be set here")
        .contains("'many' is not an int (from concurrency in " + file + ")\n")
        .contains("'soon' is not a duration")
        .contains("(from LANEKEEPER_DRAIN_TIMEOUT in the environment)\n")
        .contains("error: --invisible-time has to be from 10s to 12h\n")
        .contains("error: --receive-batch has to be from 1 to 32\n")
        .contains("only one of LANEKEEPER_ACCESS_KEY");
    assertThat(run.err().lines().filter(line -> line.startsWith("error: "))).hasSize(9);
  }

  @Test
  void allInvalidFlagsAreReportedAtOnce() {
    Result run =
        run(Map.of(), "check", "--max-attempt", "4", "--concurrency=x", "--drain-timeout", "y");
    assertThat(run.exitCode()).isEqualTo(64);
    assertThat(run.err())
        .contains("unknown option '--max-attempt'; did you mean '--max-attempts'?")
        .contains("'x' is not an int")
        .contains("'y' is not a duration");
    assertThat(run.err().lines().filter(line -> line.startsWith("error: "))).hasSize(3);
  }

  @Test
  void boundsAreCheckedAsRunChecksThem() {
    Result run =
        run(
            Map.of(),
            "check",
            "--max-held=0",
            "--max-attempts=0",
            "--lock-timeout=0s",
            "--db-pool-size=1",
            "--id-retention=1d",
            "--first-sequence=2",
            "--drain-timeout=1s");
    assertThat(run.exitCode()).isEqualTo(64);
    assertThat(run.err().lines().filter(line -> line.startsWith("error: "))).hasSize(7);
  }

  @Test
  void onlyADefaultFollowsTheOtherSettings() {
    String[] check = {"check", "--mode=push", "--request-timeout=30s"};

    assertThat(run(Map.of(), check).exitCode()).isZero();
    assertThat(run(Map.of("LANEKEEPER_DRAIN_TIMEOUT", "30s"), check).err())
        .contains("at least 40s");
  }

  @ParameterizedTest
  @CsvSource({
    "DB_URL, DB",
    "DATABASE_URL, DB",
    "JDBC_URL, DB",
    "DB_PORT, DB",
    "TOPIC_NAME, TOPIC",
    "ROCKETMQ_ENDPOINTS, ENDPOINTS"
  })
  void variableThatNearlyNamesASettingCausesAWarning(String name, String setting) {
    String warning =
        "warning: variable 'LANEKEEPER_%s' is ignored; did you mean 'LANEKEEPER_%s'?\n"
            .formatted(name, setting);

    assertThat(run(Map.of("LANEKEEPER_" + name, "secret"), "check"))
        .isEqualTo(new Result(0, "the settings are valid\n", warning));
  }

  @Test
  void variablesOfOtherProgramsAreIgnored() {
    Result run =
        run(
            Map.of(
                "LANEKEEPER_IN_FLIGHT",
                "64", // used by producer-tool
                "LANEKEEPER_SERVICE_HOST",
                "10.0.0.1", // set by Kubernetes
                "LANEKEEPER_PORT_9464_TCP",
                "tcp://10.0.0.1:9464",
                "LANEKEEPER_HTTP_PORT",
                "tcp://10.0.0.1:9464", // set for a Service lanekeeper-http
                "LANEKEEPER_DB_SERVICE_PORT_SQL",
                "5432", // set for a Service lanekeeper-db
                "LANEKEEPER_DB_PORT",
                "tcp://10.0.0.2:5432",
                "LANEKEEPER_DB_PORT_5432_TCP_ADDR",
                "10.0.0.2",
                "LANEKEEPER_DB_URL",
                "", // passed on by Compose
                "LANEKEEPER_UNLIKE_ANYTHING",
                "1"),
            "check");
    assertThat(run).isEqualTo(new Result(0, "the settings are valid\n", ""));
  }

  @Test
  void helpIsPrintedWhateverTheSettings() throws IOException {
    Result run = run(Map.of(), "check", "--config", file("zebra=1").toString(), "--help");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("--invisible-time");
  }

  @Test
  void checkCompilesASourceFile() throws IOException {
    Path broken = Files.writeString(folder.resolve("Shop.java"), "class Shop {\n Strin name;\n}");
    Result run = run(Map.of(), "check", "--handler=" + broken);
    assertThat(run.exitCode()).isEqualTo(78);
    assertThat(run.err()).contains("Shop.java:2");
  }

  @Test
  void checkReadsTheSettingsOfTheHandler() throws IOException {
    String[] check = {
      "check", "--handler=../ops/wallet/Wallet.java", "--config=" + file("app.fee=0.25")
    };
    assertThat(run(Map.of(), check).err()).contains("app.signing-key is missing");
    assertThat(
            run(
                Map.of("LANEKEEPER_APP_SIGNING_KEY", PASSWORD, "LANEKEEPER_APP_TOPIC", "own"),
                check))
        .isEqualTo(validWith(unread("LANEKEEPER_APP_TOPIC")));
  }

  @Test
  void checkReportsThatTheCodeOfAnotherMachineWasNotChecked() {
    Map<String, String> settings = Map.of("LANEKEEPER_APP_FEE", "1");

    assertThat(run(settings, "check", "--handler=points", "--handlers-path=absent.jar"))
        .isEqualTo(
            validWith(
                "handler 'points' was not checked, because absent.jar is not on this machine"));
    assertThat(run(settings, "check", "--handler=Absent.java"))
        .isEqualTo(
            validWith(
                "handler 'Absent.java' was not checked, because Absent.java is not on this machine"));
  }

  @Test
  void checkNamesTheSettingsThatNoHandlerOfAnyTopicHasRead() throws IOException {
    Path jar =
        new HandlerJar(folder)
            .source("Limits", reading("Limits", "daily-limit"))
            .source("Fees", reading("Fees", "fee"))
            .build("shop.jar");
    Path file =
        file(
            "topic=a,b\nhandler=Limits\ntopics.b.handler=Fees\napp.dailyLimit=50\napp.fee=1\napp.empty=");

    assertThat(
            run(
                Map.of("LANEKEEPER_APP_FEE", "2", "LANEKEEPER_APP_KEY", PASSWORD),
                "check",
                "--handlers-path=" + jar,
                "--config=" + file))
        .isEqualTo(validWith(unread("app.dailyLimit, LANEKEEPER_APP_KEY")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"points", "Fees"})
  void checkWarnsOfTwoReleasesButNotOfLibrariesWithCommonClasses(String handler)
      throws IOException {
    Path first =
        new HandlerJar(folder)
            .handler("points", List.of(), "return null;")
            .source("Fees", reading("Fees", "fee"))
            .source("Common", "class Common {}")
            .build("lib/shop-1.jar");
    new HandlerJar(folder).source("Common", "class Common {}").build("lib/common.jar");
    String[] check = {"check", "--handler=" + handler, "--handlers-path=" + first.getParent()};
    assertThat(run(Map.of(), check)).isEqualTo(new Result(0, "the settings are valid\n", ""));

    Path second = Files.copy(first, first.resolveSibling("shop-2.jar"));

    assertThat(run(Map.of(), check))
        .isEqualTo(
            validWith(
                "handler '%s' is in several jars: %s, %s. %s is in use; leave only one release in the folder"
                    .formatted(handler, first, second, first)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\uFEFFtopic = gifts", "\uFEFF# Settings\r\ntopic = gifts"})
  void fileMayStartWithAByteOrderMark(String content) throws IOException {
    Result run = run(Map.of(), "show", "--config=" + file(content));

    assertThat(run.err()).isEmpty();
    assertThat(run.row("topic")).isEqualTo("gifts");
  }

  @Test
  void showMasksTheVariablesOfTheHandler() throws IOException {
    Result run =
        run(
            Map.of("LANEKEEPER_APP_SIGNING_KEY", PASSWORD),
            "show",
            "--config=" + file("app.fee=0.25"));
    assertThat(run.row("app.fee")).isEqualTo("0.25");
    assertThat(run.row("app.signing-key")).isEqualTo("***");
  }

  @Test
  void unknownLogLevelIsRefused() {
    assertThat(run(Map.of(), "check", "--log-level=warn,Shop=loud").err())
        .contains("--log-level", "'Shop=loud' is no level");
  }

  private static String reading(String className, String setting) {
    return """
    import dev.lanekeeper.api.*;
    class %1$s implements BatchHandler {
      %1$s(HandlerSettings settings) { settings.has("%2$s"); }
      public void handleBatch(java.util.List<Message> messages, org.jdbi.v3.core.Handle handle) {}
    }
    """
        .formatted(className, setting);
  }

  private static String unread(String names) {
    return "no handler has read " + names + "; check the spelling, unless a handler reads it later";
  }

  private static Result validWith(String warning) {
    return new Result(0, "the settings are valid\n", "warning: " + warning + "\n");
  }

  private record Result(int exitCode, String out, String err) {

    /** Returns the rest of the setting's row, with spaces collapsed. */
    String row(String name) {
      return out.lines()
          .filter(line -> line.startsWith(name + " "))
          .map(line -> line.substring(name.length()).strip().replaceAll(" +", " "))
          .findFirst()
          .orElse("");
    }
  }

  private static Result run(Map<String, String> environment, String... arguments) {
    String[] all = new String[arguments.length + 1];
    all[0] = "config";
    System.arraycopy(arguments, 0, all, 1, arguments.length);
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        new Program(environment, new PrintWriter(out), new PrintWriter(err))
            .run(WorkerCommand.commandLine((_, _) -> Optional.empty()), all);
    return new Result(exitCode, out.toString(), err.toString());
  }

  private Path file(String content) throws IOException {
    return Files.writeString(folder.resolve("worker.properties"), content);
  }
}
