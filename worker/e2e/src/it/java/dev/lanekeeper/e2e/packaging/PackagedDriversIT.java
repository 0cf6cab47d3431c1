package dev.lanekeeper.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.HandlerJar;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** JDBC drivers in a process of {@code worker.jar}, where no test has used DriverManager before. */
@ExtendWith(BrokerExtension.class)
@Tag("long")
class PackagedDriversIT {
  private static final Path JSONB =
      Checkout.ROOT.resolve("worker/src/test/resources/handlers/Jsonb.java");

  /** Asks for its own driver and for the shared one, without connecting. */
  private static final String FIND_DRIVERS =
      """
      return java.util.Optional.of(
          java.sql.DriverManager.getDriver("jdbc:mysql://localhost/archive").getClass().getName() + " "
              + java.sql.DriverManager.getDriver("jdbc:postgresql://localhost/archive").getClass().getName());
      """;

  /** Returns the name of the class loader whose driver Jdbi has used. */
  private static final String OPEN_H2 =
      """
      try (var archive = org.jdbi.v3.core.Jdbi.open("jdbc:h2:mem:")) {
        return java.util.Optional.of(archive.getConnection().getClass().getClassLoader().getName());
      }
      """;

  private final Path folder;
  private final Programs programs;

  PackagedDriversIT(TestBroker broker, @TempDir Path folder) throws Exception {
    String name = "drivers-" + UUID.randomUUID();
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    try (Sender sender = new Sender(broker.endpoints(), name)) {
      sender.sendPlain("c-7", "p-1", "{\"n\": 7}");
    }
    this.folder = folder;
    this.programs = new Programs(folder, broker, name, name);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void handlerStoresJsonb(boolean isJar) throws Exception {
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);

    if (isJar) {
      Path jar = new HandlerJar(folder).source("Jsonb", Files.readString(JSONB)).build("jsonb.jar");
      apply(database, "--handler=Jsonb", "--handlers-path=" + jar, "--dedup-key=key");
    } else {
      apply(database, "--handler=" + JSONB, "--dedup-key=key");
    }

    assertThat(database.query("select body ->> 'n' from doc")).containsExactly("7");
  }

  @ParameterizedTest
  @EnumSource(DatabaseProduct.class)
  void handlerFindsDriversForASecondDatabase(DatabaseProduct product) throws Exception {
    LedgerDatabase database = new LedgerDatabase(product, folder);
    Path lib = folder.resolve("lib");
    new HandlerJar(folder).handler("archive", List.of(), FIND_DRIVERS).build("lib/archive.jar");
    Files.copy(Jars.of(com.mysql.cj.jdbc.Driver.class), lib.resolve("mysql.jar"));

    apply(database, "--handler=archive", "--handlers-path=" + lib, "--dedup-key=key");

    assertThat(database.query("select result from inbox"))
        .containsExactly("com.mysql.cj.jdbc.Driver org.postgresql.Driver");
  }

  @Test
  void jdbiKeepsTheDriverOfTheWorkerIfTheHandlerHasOneToo() throws Exception {
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    Path lib = folder.resolve("lib");
    new HandlerJar(folder).handler("archive", List.of(), OPEN_H2).build("lib/archive.jar");
    Files.copy(Jars.of(org.h2.Driver.class), lib.resolve("h2.jar"));

    apply(database, "--handler=archive", "--handlers-path=" + lib, "--dedup-key=key");

    assertThat(database.query("select result from inbox")).containsExactly("app");
  }

  private void apply(LedgerDatabase database, String... options) throws InterruptedException {
    programs.stopAfter(1, Fate.APPLIED, programs.workerProcess(database, options));
  }
}
