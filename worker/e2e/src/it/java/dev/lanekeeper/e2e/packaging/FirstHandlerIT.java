package dev.lanekeeper.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ManualPage;
import dev.lanekeeper.testing.Terminal;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Follows the guide to a first handler with only its text and the jars. */
@ExtendWith(BrokerExtension.class)
class FirstHandlerIT {
  @Test
  void guideLeadsFromTheSourceToAJar(TestBroker broker, @TempDir Path folder) throws Exception {
    ManualPage guide = new ManualPage("worker/docs/first-handler.md");
    broker.createTopic("wallet", 4);
    broker.createGroup("wallet", true);
    LedgerDatabase database = LedgerDatabase.empty(DatabaseProduct.POSTGRESQL, folder);
    Files.createSymbolicLink(folder.resolve("worker.jar"), Jars.worker());
    Files.createSymbolicLink(folder.resolve("producer-tool.jar"), Jars.producerTool());
    Files.writeString(folder.resolve("Wallet.java"), guide.examples("java").get(0));
    Files.writeString(folder.resolve("Signer.java"), guide.examples("java").get(1));
    Files.writeString(folder.resolve("worker.properties"), guide.examples("properties").get(0));
    Files.writeString(folder.resolve("events.csv"), guide.examples("csv").get(0));

    Terminal.Shell shell =
        Terminal.paste(
            folder,
            Map.of(
                "LANEKEEPER_ENDPOINTS",
                broker.endpoints(),
                "LANEKEEPER_DB",
                database.url(),
                "LANEKEEPER_DB_USER",
                "postgres",
                "LANEKEEPER_HTTP_PORT",
                "0"),
            "set -e\n" + String.join("", guide.examples("sh")));

    assertThat(shell.exitCode()).as(shell.output()).isZero();
    assertThat(shell.output())
        .containsSubsequence(String.join("", guide.examples("text")).strip().split("[…\n]+", -1));
    assertThat(database.query("select customer || ' ' || balance from wallet order by 1"))
        .containsExactly("c-7 24.50", "c-8 7.25");
    assertThat(database.query("select tablename from pg_tables where schemaname = 'public'"))
        .containsExactly("wallet");
  }
}
