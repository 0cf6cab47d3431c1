package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.settings.ConnectionSettings;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.core.store.consumer.WorkerHealth;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.consumer.WorkerSite;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Reports live workers of the consumer group that belong to another environment. Only another
 * application database is certain: RocketMQ gives a cluster no identity, and its addresses change
 * with a move.
 */
record PeersCheck(SqlDatabase database, BrokerConnection broker, CheckContext context)
    implements Check {
  private static final String WHY =
      "environments that share Lanekeeper's tables skip and redrive each other's messages";
  private static final Phrase REMEDY =
      Phrase.format(
          "give each environment its own %s or database; see worker/docs/databases.md#several-environments",
          ConnectionSettings.SCHEMA);

  @Override
  public String name() {
    return "other workers";
  }

  @Override
  public List<Finding> examine() {
    if (database.isEmbedded() || new Schema(database).pending() > 0) {
      return List.of();
    }
    WorkerSite own = WorkerSite.of(database, broker, context.mode(), context.nameServers());
    Map<WorkerSite, WorkerRow.Identity> peers = new LinkedHashMap<>();
    for (WorkerRow row :
        database
            .reading()
            .withHandle(handle -> new WorkerRows().list(handle, context.consumerName()))) {
      // A worker that waits for the others must not keep them from restarting.
      row.health()
          .filter(health -> row.isAlive() && health.differentRules().isEmpty())
          .flatMap(WorkerHealth::site)
          .filter(site -> !own.differencesOf(site).isEmpty())
          .ifPresent(site -> peers.putIfAbsent(site, row.identity()));
    }
    return peers.entrySet().stream()
        .map(peer -> describe(own, peer.getKey(), peer.getValue()))
        .toList();
  }

  private Finding describe(WorkerSite own, WorkerSite other, WorkerRow.Identity peer) {
    String what =
        String.format(
            Locale.ROOT,
            "the worker on %s (process %d) uses the same tables with %s",
            peer.host(),
            peer.processId(),
            String.join(" and ", own.differencesOf(other)));
    return own.hasOtherDatabaseThan(other)
        ? error(what, WHY, REMEDY)
        : warning(what, WHY, "unless both belong to one environment, " + REMEDY);
  }
}
