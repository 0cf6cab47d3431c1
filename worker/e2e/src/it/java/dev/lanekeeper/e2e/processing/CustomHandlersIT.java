package dev.lanekeeper.e2e.processing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ManualPage;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.ShopEvent;
import dev.lanekeeper.testing.ShopProducer;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Follows the handler manual to add the worker to a service that has its own database. */
@ExtendWith(BrokerExtension.class)
class CustomHandlersIT {
  private static final String COMPLETED = "shop.purchase.completed.v1";
  private static final String REFUNDED = "shop.purchase.refunded.v1";

  @TempDir Path folder = Path.of("");

  @Test
  @Tag("long")
  void manualExamplesApplyEventsOnceAndInOrder(TestBroker broker) throws Exception {
    ManualPage page = new ManualPage("worker/docs/sending.md");
    broker.createTopic("shop", 2);
    broker.createTopic("balances", 2);
    broker.createGroup("points", true);
    LedgerDatabase database = LedgerDatabase.empty(DatabaseProduct.POSTGRESQL, folder);
    database.execute(
        """
        create table customer (id varchar(250) primary key, city varchar(250) not null);
        insert into customer values ('c-7', 'Hamburg'), ('c-8', 'Osaka');
        """);
    database.execute(Files.readString(Checkout.ROOT.resolve("worker/samples/points/points.sql")));

    List<String> sends =
        page.examples("java").stream().filter(code -> code.startsWith("producer.send")).toList();
    try (ShopProducer producer = new ShopProducer(folder, broker, sends)) {
      producer.sendPlain(new ShopEvent("p-1", "c-7", COMPLETED, "40.50", 1));
      producer.sendPlain(new ShopEvent("p-1", "c-7", COMPLETED, "40.50", 1));
      producer.sendPlain(new ShopEvent("p-2", "c-7", COMPLETED, "10.00", 2));
      producer.sendPlain(new ShopEvent("r-1", "c-7", REFUNDED, "100.00", 3));
      producer.sendPlain(new ShopEvent("p-3", "c-7", COMPLETED, "5.00", 4));
      producer.sendWithApi(new ShopEvent("p-4", "c-8", COMPLETED, "12.00", 1));
      producer.sendWithApi(new ShopEvent("r-2", "c-8", REFUNDED, "13.00", 2));
    }
    Programs programs = new Programs(folder, broker, "shop", "points");
    ProgramResult result =
        programs.stopAfter(
            6,
            Fate.APPLIED,
            programs.worker(
                database,
                "--handlers-path=" + Jars.pointsHandler(),
                "--config=" + Checkout.ROOT.resolve("worker/samples/points/worker.properties"),
                "--db-user=postgres"));
    assertThat(points(database)).containsExactly("c-7 110", "c-8 24");
    assertThat(result.stderr()).doesNotContain("no handler has read");
    assertThat(database.query("select last_sequence from message_group where name = 'c-8'"))
        .containsExactly("2");
    assertThat(database.query("select id || ' ' || city from customer order by id"))
        .containsExactly("c-7 Hamburg", "c-8 Osaka");
  }

  private static List<String> points(LedgerDatabase database) {
    return database.query("select customer || ' ' || points from points_account order by customer");
  }

  @Test
  void unknownHandlerIsReportedBeforeTheDatabaseIsOpened(TestBroker broker) {
    LedgerDatabase database = LedgerDatabase.empty(DatabaseProduct.H2, folder.resolve("data"));
    ProgramResult result =
        new Programs(folder, broker, "shop", "points").run(database, "--handler", "poinst");
    assertThat(result.exitCode()).isEqualTo(78);
    assertThat(result.stderr())
        .isEqualTo(
            "error: --handler poinst: there is no such handler; found: ledger (built in), http"
                + " (built in)\n");
    assertThat(folder.resolve("data")).doesNotExist();
  }
}
