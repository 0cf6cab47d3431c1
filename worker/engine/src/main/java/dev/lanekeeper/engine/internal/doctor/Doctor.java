package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.admin.ClusterReader;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.admin.TopicRoute;
import dev.lanekeeper.core.store.consumer.KnownBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.rocketmq.client.apis.consumer.FilterExpressionType;

/**
 * Checks everything that a worker depends on. A check that throws becomes a finding, and the
 * remaining checks still run. Writes nothing to the broker or the database. Not thread-safe.
 */
public final class Doctor {

  private final List<Check> checks;

  Doctor(List<Check> checks) {
    this.checks = List.copyOf(checks);
  }

  /**
   * Examines the broker, the database and the settings.
   *
   * @param database an open database, which the caller must close
   */
  public static Diagnosis examine(
      BrokerConnection broker, SqlDatabase database, CheckContext context) {
    return examine(broker, database, context, false, true);
  }

  /**
   * Runs the checks for a starting worker. If RocketMQ reports the consumer group as missing, first
   * waits briefly for it to appear.
   *
   * @param isFirst false if another consumer has checked the database server and the schema
   */
  public static Diagnosis examineForStart(
      BrokerConnection broker, SqlDatabase database, CheckContext context, boolean isFirst) {
    return examine(broker, database, context, true, isFirst);
  }

  private static Diagnosis examine(
      BrokerConnection broker,
      SqlDatabase database,
      CheckContext context,
      boolean starting,
      boolean isFirst) {
    BooleanSupplier receivedBefore = new ReceiveHistory(database, context);
    List<Check> checks =
        brokerChecks(
            broker,
            context,
            starting,
            receivedBefore,
            () -> BrokersCheck.recordedIn(database, context));
    checks.addAll(
        isFirst
            ? databaseChecks(database, context, receivedBefore)
            : consumerChecks(database, context, receivedBefore));
    checks.add(new PeersCheck(database, broker, context));
    checks.add(new LostCommitsCheck(database, context, starting));
    if (!starting) {
      checks.add(new RulesCheck(database, context));
      checks.add(new SpeedCheck(database, context.consumerName()));
      checks.add(new ForecastCheck(database, context));
      checks.add(new BackupCheck(database));
      checks.add(new ServerKeyCheck(database));
      checks.add(new BrokerDurabilityCheck(context));
    }
    checks.addAll(settingChecks(context));
    return new Doctor(checks).examine();
  }

  /** Reports that the database could not be opened, and runs the checks that need no database. */
  public static Diagnosis examine(
      BrokerConnection broker, ProgramException databaseFailure, CheckContext context) {
    return examine(broker, context, failed("database", databaseFailure));
  }

  /** Runs the checks that apply if the embedded database's file does not exist yet. */
  public static Diagnosis examineWithoutDatabase(BrokerConnection broker, CheckContext context) {
    return examine(
        broker,
        context,
        Finding.note(
            "database",
            "the database file does not exist yet; 'run' creates it",
            "if it existed before, every message that the broker still has is applied again",
            "restore it from a backup, or check " + context.databaseFlags()));
  }

  /** A check whose result is already known. */
  private record Known(Finding finding) implements Check {
    @Override
    public String name() {
      return finding.check();
    }

    @Override
    public List<Finding> examine() {
      return List.of(finding);
    }
  }

  private static Diagnosis examine(
      BrokerConnection broker, CheckContext context, Finding database) {
    List<Check> checks = brokerChecks(broker, context, false, () -> false, List::of);
    checks.add(new Known(database));
    checks.add(new BrokerDurabilityCheck(context));
    checks.addAll(settingChecks(context));
    return new Doctor(checks).examine();
  }

  private static List<Check> pullChecks(
      BrokerConnection broker, CheckContext context, Supplier<List<KnownBroker>> knownBrokers) {
    NameServers nameServers = context.nameServers().orElseThrow();
    ClusterReader cluster =
        new ClusterReader(nameServers, context.topic(), context.consumerGroup());
    ProbeResult<TopicRoute> route = cluster.route();
    List<Check> checks =
        new ArrayList<>(
            List.of(
                new NameServersCheck(nameServers, context),
                new TopicCheck(route, context),
                new BrokersCheck(route, context, knownBrokers)));
    if (route instanceof ProbeResult.Success<TopicRoute>) {
      checks.add(new PullConsumersCheck(cluster, broker.hasCredentials()));
      checks.add(new PullGroupCheck(cluster, nameServers.qualify(context.consumerGroup())));
    }
    return checks;
  }

  private static List<Check> brokerChecks(
      BrokerConnection broker,
      CheckContext context,
      boolean starting,
      BooleanSupplier receivedBefore,
      Supplier<List<KnownBroker>> knownBrokers) {
    if (!context.mode().usesProxy()) {
      return pullChecks(broker, context, knownBrokers);
    }
    BrokerResponses responses =
        starting
            ? GroupWait.await(() -> BrokerResponses.ask(broker, context), context)
            : BrokerResponses.askCurrent(broker, context);
    List<Check> checks =
        new ArrayList<>(
            List.of(
                new EndpointsCheck(responses, Tls.of(broker.clientConfiguration())),
                new CredentialsCheck(responses, context, broker.hasCredentials()),
                new TopicCheck(responses.route(), context),
                new GroupCheck(responses, context, receivedBefore),
                new RetriesCheck(responses, context),
                new BrokersCheck(responses.route(), context, knownBrokers)));
    responses
        .cluster()
        .ifPresent(cluster -> {
          checks.add(new ClusterCheck(cluster, context.consumerGroup()));
          if (!(cluster instanceof ProbeResult.Failed<?> failed && failed.isInconclusive())) {
            checks.add(new BrokerSettingsCheck(context));
          }
        });
    return checks;
  }

  static List<Check> databaseChecks(
      SqlDatabase database, CheckContext context, BooleanSupplier receivedBefore) {
    List<Check> checks =
        new ArrayList<>(
            List.of(
                new ServerCheck(database),
                new SchemaCheck(database, context),
                new SessionCheck(database),
                new WritingNodeCheck(database),
                new DurabilityCheck(database),
                new PacketSizeCheck(database),
                new ClockCheck(database)));
    checks.addAll(consumerChecks(database, context, receivedBefore));
    return checks;
  }

  private static List<Check> consumerChecks(
      SqlDatabase database, CheckContext context, BooleanSupplier receivedBefore) {
    List<Check> checks =
        new ArrayList<>(
            List.of(
                new PoolCheck(database, context),
                new InboxCheck(database, context),
                new LeftBehindCheck(database, context),
                new PostgresSequenceCheck(database, context.consumerName())));
    // StartOffsetCheck uses the database to guess whether a new consumer group may skip messages.
    // It is not needed if a NameServer address is configured, because SkippedMessagesCheck asks the
    // brokers.
    if (context.nameServers().isEmpty()) {
      checks.add(new StartOffsetCheck(receivedBefore, context));
    }
    return checks;
  }

  private static List<Check> settingChecks(CheckContext context) {
    List<Check> checks = new ArrayList<>();
    if (context.mode().ownsQueues()) {
      checks.add(new RetentionCheck(context));
    } else {
      checks.addAll(
          List.of(
              new InvisibleTimeCheck(context), new RetentionCheck(context), new VersionsCheck()));
      context
          .nameServers()
          .ifPresent(nameServers -> checks.add(new SkippedMessagesCheck(nameServers, context)));
    }
    checks.add(new RetryTopicCheck(context));
    if (context.filter().getFilterExpressionType() == FilterExpressionType.SQL92) {
      checks.add(new SqlFilterCheck(context));
    }
    return checks;
  }

  Diagnosis examine() {
    List<Finding> findings = new ArrayList<>();
    for (Check check : checks) {
      try {
        findings.addAll(check.examine());
      } catch (ProgramException failure) {
        findings.add(failed(check.name(), failure));
      } catch (RuntimeException failure) { // One failed check must not hide the others.
        findings.add(Finding.thrown(check.name(), failure));
      }
    }
    return new Diagnosis(findings);
  }

  private static Finding failed(String check, ProgramException failure) {
    return new Finding(
        check,
        failure.category() == ErrorCategory.UNAVAILABLE ? Severity.UNREACHABLE : Severity.ERROR,
        failure.phrase(),
        "a worker fails in the same way",
        "see what was found");
  }
}
