package dev.lanekeeper.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ManualPage;
import dev.lanekeeper.testing.MySqlServer;
import dev.lanekeeper.testing.Terminal;
import dev.lanekeeper.testing.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Follows the guide to a first handler with only its text and the jars. */
@ExtendWith(BrokerExtension.class)
class FirstHandlerIT {
  private static final String PAGE = "worker/docs/first-handler.md";
  private static final String BALANCES =
      "select concat(customer, ' ', balance) from wallet order by 1";

  private final ManualPage guide = new ManualPage(PAGE);
  private final Path folder;

  FirstHandlerIT(@TempDir Path folder) throws IOException {
    this.folder = folder;
    Files.createSymbolicLink(folder.resolve("worker.jar"), Jars.worker());
    Files.createSymbolicLink(folder.resolve("producer-tool.jar"), Jars.producerTool());
    Files.writeString(folder.resolve("Wallet.java"), guide.examples("java").get(0));
    Files.writeString(folder.resolve("Signer.java"), guide.examples("java").get(1));
    Files.writeString(folder.resolve("worker.properties"), guide.examples("properties").get(0));
    Files.writeString(folder.resolve("events.csv"), guide.examples("csv").get(0));
  }

  @Test
  void guideLeadsFromTheSourceToAJar(TestBroker broker) throws Exception {
    LedgerDatabase database = LedgerDatabase.empty(DatabaseProduct.POSTGRESQL, folder);

    followGuide(broker, "wallet", database.url(), "postgres");

    assertThat(database.query(BALANCES)).containsExactly("c-7 24.50", "c-8 7.25");
    assertThat(database.query("select tablename from pg_tables where schemaname = 'public'"))
        .containsExactly("wallet");
  }

  @Tag("long")
  @Test
  void guideWorksOnMySqlForAUserOfOneDatabase(TestBroker broker) throws Exception {
    String rootUrl = MySqlServer.shared().url("mysql", "");
    try (Handle administrator = Jdbi.open(rootUrl)) {
      administrator.execute("create database guide");
      administrator.execute("create user shop identified by 'secret'");
      administrator.execute("grant all on guide.* to shop");
      String url = rootUrl.replaceFirst("\\?.*", "guide");

      String refusedLogin = failingMigration(url);
      assertThat(refusedLogin).contains("TLS", "sslMode").doesNotContain("is it running?");
      String option = find("\\?allowPublicKey\\S+", refusedLogin);
      String data = administrator.select("select @@datadir").mapTo(String.class).one();
      Files.copy(Path.of(data, "ca.pem"), folder.resolve("ca.pem"));
      // The guide says to leave out the schema, which would need this right.
      String grant = find("grant .*", failingMigration(url + find("\\?sslMode\\S+", refusedLogin)));
      leaveOut("schema");
      // The server has cached the login over TLS, and would not need its key again.
      administrator.execute("alter user shop identified by 'secret'");
      followGuide(broker, "wallet-mysql", url + option, "shop");

      assertThat(Files.readString(Checkout.ROOT.resolve("worker/docs/databases.md")))
          .contains(option, grant.replaceAll("[`'@%]", ""));
      administrator.execute("use guide");
      assertThat(administrator.select(BALANCES).mapTo(String.class).list())
          .containsExactly("c-7 24.50", "c-8 7.25");
      assertThat(administrator.select("show tables").mapTo(String.class).list())
          .contains("wallet", "inbox");
    }
  }

  @Test
  @Tag("long")
  void guideWorksOnH2WithoutTheSettingsOfTheDatabase(TestBroker broker) throws Exception {
    leaveOut("db|db-user|schema");

    followGuide(broker, "wallet-h2", "", "");

    assertThat(folder.resolve("data")).isNotEmptyDirectory();
  }

  private void leaveOut(String keys) throws IOException {
    Path settings = folder.resolve("worker.properties");
    Files.writeString(
        settings, Files.readString(settings).replaceAll("(?m)^(" + keys + ") =.*", ""));
  }

  /** Runs the guide's commands, with a topic and a consumer group of the given name. */
  private void followGuide(TestBroker broker, String name, String url, String user)
      throws Exception {
    broker.createTopic(name, 4);
    broker.createGroup(name, true);
    Terminal.Shell shell =
        Terminal.paste(
            folder,
            Map.of(
                "LANEKEEPER_ENDPOINTS",
                broker.endpoints(),
                "LANEKEEPER_TOPIC",
                name,
                "LANEKEEPER_GROUP",
                name,
                "LANEKEEPER_DB",
                url,
                "LANEKEEPER_DB_USER",
                user,
                "LANEKEEPER_HTTP_PORT",
                "0",
                "TZ",
                "Asia/Shanghai"),
            "set -e\n"
                + String.join("", guide.examples("sh"))
                    .replace("--topic wallet", "--topic " + name));

    assertThat(shell.exitCode()).as(shell.output()).isZero();
    assertThat(shell.output())
        .containsSubsequence(String.join("", guide.examples("text")).strip().split("[…\n]+", -1));
  }

  private String failingMigration(String url) throws Exception {
    Terminal.Shell shell =
        Terminal.paste(
            folder,
            Map.of("LANEKEEPER_DB", url, "LANEKEEPER_DB_PASSWORD", "secret"),
            "java -jar worker.jar migrate --config worker.properties");
    assertThat(shell.exitCode()).as(shell.output()).isNotZero();
    return shell.output();
  }

  private static String find(String pattern, String output) {
    assertThat(output).containsPattern(pattern);
    return Pattern.compile(pattern).matcher(output).results().findFirst().orElseThrow().group();
  }
}
