package dev.lanekeeper.worker.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Endpoint;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.StepsJar;
import dev.lanekeeper.testing.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Causes incidents with real workers, and checks the headline of one open tab and of {@code status}
 * during and after each. This takes minutes: {@code -Plong}.
 */
@Tag("long")
@ExtendWith(BrokerExtension.class)
class HeadlineIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String SHOP = "headline-shop";
  private static final String BILLING = "headline-billing";
  private static final String HEALTHY = "Nothing is stuck";

  private final Path folder;
  private final LedgerDatabase database;
  private final Programs shop;
  private final Programs billing;
  private final Page page;
  @AutoClose private final Endpoint endpoint;
  @AutoClose private final FaultProxy endpointProxy;
  @AutoClose private final FaultProxy brokerProxy;
  @AutoClose private final FaultProxy databaseProxy;
  @AutoClose private final Sender shopSender;
  @AutoClose private final Sender billingSender;
  @AutoClose private final BrowserContext browser;
  private final String nameServer;

  HeadlineIT(@TempDir Path folder, TestBroker broker) throws Exception {
    assumeTrue(broker instanceof LocalTestBroker, "the backlog needs the NameServer");
    this.folder = folder;
    browser = TestBrowser.get().newContext();
    page = browser.newPage();
    nameServer = ((LocalTestBroker) broker).nameServer();
    for (String name : List.of(SHOP, BILLING)) {
      broker.createTopic(name, 1);
      broker.createGroup(name, true);
    }
    database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    database.use(jdbi -> StepsJar.createTables(DatabaseProduct.POSTGRESQL, jdbi));
    databaseProxy = database.faultProxy();
    endpoint = new Endpoint();
    endpointProxy = FaultProxy.forwardingTo(endpoint.url().getAuthority());
    brokerProxy = FaultProxy.forwardingTo(broker.endpoints());
    shop = new Programs(folder, broker, SHOP, SHOP).through(brokerProxy);
    billing = new Programs(folder, broker, BILLING, BILLING);
    shopSender = new Sender(broker.endpoints(), SHOP);
    billingSender = new Sender(broker.endpoints(), BILLING);
  }

  @Test
  void headlineFollowsEachIncident() throws Exception {
    try (JavaProcess shopWorker =
            shop.workerProcess(
                database,
                "--handler=http",
                "--http-allow-private",
                "--http-url=http://" + endpointProxy.endpoints(),
                "--outage-threshold=1s",
                "--invisible-time=10s",
                "--name-server=" + nameServer);
        JavaProcess billingWorker =
            billing.workerProcess(
                database,
                "--handler=steps",
                "--handlers-path=" + StepsJar.build(folder),
                "--max-attempts=2",
                "--idle-in-transaction-timeout=5m");
        JavaProcess console =
            JavaProcess.start(
                folder,
                Map.of(),
                List.of(
                    "-jar",
                    Jars.worker().toString(),
                    "console",
                    "--http-port=0",
                    "--db",
                    database.through(databaseProxy).url()))) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() -> {
            assertThat(shopWorker.stderr()).contains("receiving:");
            assertThat(billingWorker.stderr()).contains("receiving:");
            assertThat(console.stdout()).as(console.stderr()).containsPattern("sign in: .+\n");
          });
      String link = console.stdout().replaceFirst("(?s).*sign in: ", "").strip();
      String url = link.replaceFirst("sign-in#.*", "");
      page.navigate(link);
      page.waitForURL(url);
      expect(shop, HEALTHY);

      groupWaitsBriefly();
      groupIsParkedInAnotherConsumerGroup(billingWorker);
      endpointIsDown();

      page.navigate(url + "consumers/" + SHOP + "/");
      awaitText("#backlog", "broker: 0");
      pauseBeginsAndEnds();
      page.navigate(url + "consumers/" + SHOP + "/find?q=A");
      pauseBeginsAndEnds();

      page.navigate(url);
      brokerIsDown();
      databaseIsDown();
      brokerIsMissing();
      handlerHangs();
      workerFreezes(billingWorker);
      commitsAreLost();

      console.kill();
      awaitText("#lost", "The console does not answer");
    }
  }

  /** The rest of the test shows that the wait causes no later alarm. */
  private void groupWaitsBriefly() {
    shopSender.send("A", 2, "order", "{}");
    await()
        .atMost(TIMEOUT)
        .until(() -> !database.query("select 1 from receiving_period").isEmpty());
    shopSender.send("A", 1, "order", "{}");
    await().atMost(TIMEOUT).until(() -> endpoint.effects().size() == 2);
    expect(shop, HEALTHY);
  }

  private void groupIsParkedInAnotherConsumerGroup(JavaProcess worker) {
    billingSender.send("B", 1, "steps", "sql " + StepsJar.DUPLICATE);
    expect(billing, "1 group is parked");
    billing.groups(database, "skip-head", "B", "--reason=test");
    expect(billing, HEALTHY);
    assertThat(worker.stderr()).containsOnlyOnce("at com.example.steps.StepsHandler.handle(");
  }

  private void endpointIsDown() {
    endpointProxy.set(FaultProxy.Fault.REFUSING);
    shopSender.send("A", 3, "order", "{}");
    shopSender.send("D", 1, "order", "{}"); // The failures of one group are no outage.
    expect(shop, "Messages cannot be processed");
    awaitText("#headline", "cannot be reached");
    endpointProxy.set(FaultProxy.Fault.NONE);
    expect(shop, HEALTHY);
  }

  private void brokerIsDown() {
    brokerProxy.set(FaultProxy.Fault.REFUSING);
    expect(shop, "The broker is unavailable");
    brokerProxy.set(FaultProxy.Fault.NONE);
    expect(shop, HEALTHY);
  }

  private void databaseIsDown() {
    databaseProxy.set(FaultProxy.Fault.REFUSING);
    awaitText("h1", "The database does not answer");
    databaseProxy.set(FaultProxy.Fault.NONE);
    expect(shop, HEALTHY);
    assertThat(page.locator("#lost").isHidden()).isTrue();
  }

  /** Records a second broker, which the worker then misses in the route. */
  private void brokerIsMissing() {
    database.use(jdbi ->
        jdbi.useHandle(handle ->
            handle.execute(
                "insert into known_broker (consumer_group, topic, broker) values (?, ?, 'b')",
                SHOP,
                SHOP)));
    // An idle worker reads the brokers again only if the route or another worker changes.
    shopSender.send("E", 1, "order", "{}");
    expect(shop, "Broker b is missing");
    operate("brokers", "retire", "b", "--reason=test");
    expect(shop, HEALTHY);
  }

  /** Removes the shop's progress, as the restore of an early backup would. */
  private void commitsAreLost() {
    database.execute(
        """
        with offsets as (delete from settled_offset where consumer_group = 'headline-shop'),
             messages as (delete from inbox where consumer_group = 'headline-shop')
        update queue_checkpoint set next_offset = 0 where consumer_group = 'headline-shop'
        """);
    expect(shop, "The database has lost commits");
    operate("resume", "--accept-loss", "--reason=test");
    expect(shop, HEALTHY);
  }

  private void handlerHangs() throws IOException {
    Path release = folder.resolve("release");
    billingSender.send("C", 1, "steps", "await " + release);
    expect(billing, "A handler hangs");
    Files.createFile(release);
    expect(billing, HEALTHY);
  }

  private void workerFreezes(JavaProcess worker) throws InterruptedException {
    worker.suspend();
    expect(billing, "The state is unknown");
    worker.resume();
    expect(billing, HEALTHY);
  }

  private void pauseBeginsAndEnds() {
    // A selection stops the refresh of the content, but not that of the banner.
    page.locator("footer button").selectText();
    operate("pause", "--reason=new disk");
    awaitText("#banner", "new disk");
    operate("resume");
    refreshUntil(() ->
        assertThat(page.locator("body").innerText()).doesNotContain("is paused", "are paused"));
  }

  private void operate(String... arguments) {
    ProgramResult result = shop.operate(database, arguments);
    assertThat(result.exitCode()).as(result.stderr()).isZero();
  }

  private void expect(Programs consumer, String headline) {
    awaitText("h1", headline);
    assertThat(page.locator("h1.good").isVisible()).isEqualTo(headline.equals(HEALTHY));
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> assertThat(consumer.operate(database, "status").stdout()).contains(headline));
  }

  private void awaitText(String selector, String text) {
    refreshUntil(() -> assertThat(page.locator(selector).textContent()).contains(text));
    PageChecks.screenshot(page, text.replaceAll("\\W+", "-"));
  }

  /** Triggers the page's own refresh more often than its timer does. */
  private void refreshUntil(ThrowingRunnable assertion) {
    await()
        .atMost(TIMEOUT)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() -> {
          page.evaluate("document.dispatchEvent(new Event('visibilitychange'))");
          assertion.run();
        });
  }
}
