package dev.lanekeeper.e2e.faults;

import com.example.steps.ModelHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.MySqlServer;
import dev.lanekeeper.testing.RestartableServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The broker and the database of a history, and the proxies through which workers reach them. It
 * shares a server with other tests unless one of its faults would disturb them. Not thread-safe.
 */
final class Servers implements AutoCloseable {
  final LocalTestBroker broker;
  final LedgerDatabase database;
  private final boolean ownsBroker;
  private final Optional<RestartableServer> databaseServer;
  private final Optional<FaultProxy> toDatabase;
  private FaultProxy toBroker;

  Servers(Scenario scenario, Path folder, LocalTestBroker sharedBroker)
      throws IOException, InterruptedException {
    List<Fault> faults = scenario.faults();
    Setup.Database kind = scenario.setup().database();
    ownsBroker = faults.stream().anyMatch(Fault::needsOwnBroker);
    broker = ownsBroker ? startBroker(faults) : sharedBroker;
    toBroker = FaultProxy.forwardingTo(broker.endpoints());
    databaseServer =
        faults.stream().anyMatch(Fault::needsOwnDatabaseServer)
            ? Optional.of(RestartableServer.start(DatabaseProduct.valueOf(kind.name())))
            : Optional.empty();
    database =
        databaseServer.isPresent()
            ? new LedgerDatabase(databaseServer.get())
            : onSharedServer(kind, folder);
    ModelHandler.TABLES.forEach(database::execute);
    toDatabase =
        faults.contains(Fault.LOSE_COMMIT_REPLIES)
            ? Optional.of(database.faultProxy())
            : Optional.empty();
  }

  /** A proxy that drops silent clients early would hide a lease that it renews. */
  private static LocalTestBroker startBroker(List<Fault> faults) {
    return faults.contains(Fault.LOSE_RECEIVE_RESPONSE)
        ? LocalTestBroker.startWith(LocalTestBroker.STOCK_CLIENT_TIMEOUT)
        : LocalTestBroker.start();
  }

  private static LedgerDatabase onSharedServer(Setup.Database kind, Path folder)
      throws IOException, InterruptedException {
    if (kind != Setup.Database.MYSQL) {
      return new LedgerDatabase(DatabaseProduct.valueOf(kind.name()), folder);
    }
    LedgerDatabase database =
        new LedgerDatabase(
            MySqlServer.shared()
                    .url("mysql", "faults_" + UUID.randomUUID().toString().substring(0, 8))
                + "&createDatabaseIfNotExist=true&sendFractionalSeconds=false&sslMode=DISABLED");
    database.migrate();
    return database;
  }

  RestartableServer databaseServer() {
    return databaseServer.orElseThrow();
  }

  FaultProxy toDatabase() {
    return toDatabase.orElseThrow();
  }

  FaultProxy toBroker() {
    return toBroker;
  }

  LedgerDatabase databaseOfWorkers() {
    return toDatabase.map(database::through).orElse(database);
  }

  /** Moves the proxy to the address that the broker announces until its next start. */
  void interceptPulls() {
    toBroker.close();
    toBroker = broker.insertFaultProxy();
  }

  @Override
  public void close() {
    toBroker.close();
    toDatabase.ifPresent(FaultProxy::close);
    databaseServer.ifPresent(RestartableServer::close);
    if (ownsBroker) {
      broker.close();
    }
  }
}
