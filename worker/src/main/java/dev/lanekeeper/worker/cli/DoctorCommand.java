package dev.lanekeeper.worker.cli;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.common.settings.OpenDecisions;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.consumer.HandlerKind;
import dev.lanekeeper.core.consumer.WorkerSettings;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.HandlerBuild;
import dev.lanekeeper.core.store.consumer.RecordedRules;
import dev.lanekeeper.core.store.consumer.RunningHandlers;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.engine.internal.doctor.CheckContext;
import dev.lanekeeper.engine.internal.doctor.Diagnosis;
import dev.lanekeeper.engine.internal.doctor.Doctor;
import dev.lanekeeper.engine.internal.doctor.Finding;
import dev.lanekeeper.engine.internal.doctor.Severity;
import dev.lanekeeper.engine.internal.runtime.KeyRuleCheck;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramCommand;
import dev.lanekeeper.program.broker.BrokerOptions;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseOptions;
import dev.lanekeeper.program.help.MainOptions;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.program.settings.SettingOptions;
import dev.lanekeeper.program.settings.Settings;
import dev.lanekeeper.worker.config.HandlerOptions;
import dev.lanekeeper.worker.config.LifecycleOptions;
import dev.lanekeeper.worker.config.ProcessOptions;
import dev.lanekeeper.worker.config.ReceiveOptions;
import dev.lanekeeper.worker.config.TopicSettings;
import dev.lanekeeper.worker.handler.HandlerWarning;
import dev.lanekeeper.worker.handler.Handlers;
import dev.lanekeeper.worker.handler.TopicHandlers;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jdbi.v3.core.JdbiException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

/** Checks the broker, the database and the settings, and prints the findings. */
@Command(
    name = "doctor",
    description = {
      "Check the broker, the database and the settings, and explain how to fix problems.",
      "",
      "Use the same options as for 'run'. This command receives no messages and changes nothing. Without --name-server, a broker with automatic creation may create a missing consumer group."
    },
    exitCodeList = {
      "0:A worker can start.",
      "69:The broker or the database is unavailable.",
      "78:It is not safe to start a worker."
    },
    footer = {
      "  java -jar worker.jar doctor --handler Shop.java --topic shop --group shop \\",
      "      --dedup-key key --db jdbc:postgresql://localhost/shop --db-user shop",
      "  java -jar worker.jar doctor --config worker.properties --output json"
    })
@MainOptions({
  "--handler",
  "--handlers-path",
  "--topic",
  "--group",
  "--dedup-key",
  "--endpoints",
  "--db",
  "--db-user",
  "--mode",
  "--name-server",
  "--config"
})
@SuppressWarnings("UnusedVariable") // Picocli reads the mixins by reflection.
final class DoctorCommand extends ProgramCommand {
  private static final int CONNECTIONS = 2;
  private static final String HANDLERS = "handlers";

  private final List<HandlerProvider> builtIn;

  @Mixin private BrokerOptions broker = new BrokerOptions();
  @Mixin private ReceiveOptions receive = new ReceiveOptions();
  @Mixin private HandlerOptions handling = new HandlerOptions();
  @Mixin private ProcessOptions process = new ProcessOptions();
  @Mixin private DatabaseOptions database = new DatabaseOptions();
  @Mixin private CommandSpec storage = SettingOptions.mixin(CoreSettings.storage());
  @Mixin private LifecycleOptions lifecycle = new LifecycleOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  DoctorCommand(List<HandlerProvider> builtIn) {
    this.builtIn = builtIn;
  }

  @Override
  public Integer call() {
    List<TopicSettings> topics =
        receive.topics(TopicSettings.common(spec), handling, TopicSettings.sourceOf(spec));
    List<String> names = topics.stream().map(TopicSettings::topic).toList();
    Map<Finding, List<String>> topicsByFinding = new LinkedHashMap<>();
    List<TopicSettings> ownTopics = new ArrayList<>();
    for (TopicSettings topic : topics) {
      topic.settings().checkTypes();
      topic.settings().checkProcessing();
      topic.settings().lanes(1);
      Examination examination = examine(topic, names);
      if (!examination.isOfApplication()) {
        ownTopics.add(topic);
      }
      examination
          .findings()
          .forEach(finding ->
              topicsByFinding.computeIfAbsent(finding, _ -> new ArrayList<>()).add(topic.topic()));
    }
    openDecisions(ownTopics).ifPresent(finding -> topicsByFinding.put(finding, names));
    Diagnosis diagnosis =
        new Diagnosis(
            topicsByFinding.entrySet().stream()
                .map(found ->
                    found.getValue().containsAll(names)
                        ? found.getKey()
                        : withTopics(found.getKey(), found.getValue()))
                .toList());
    PrintWriter out = out();
    switch (output.format()) {
      case JSON -> detailedTable(diagnosis).print(out, OutputFormat.JSON);
      case TABLE -> {
        brief(diagnosis).print(out, OutputFormat.TABLE);
        diagnosis.findings().stream()
            .filter(finding -> finding.severity() != Severity.OK && !finding.isConsequence())
            .forEach(finding -> explain(out, finding));
      }
    }
    return diagnosis.failure().map(ExitCode::of).orElse(ExitCode.OK).code();
  }

  /** Names the topics of a finding that does not apply to all of them. */
  private static Finding withTopics(Finding finding, List<String> topics) {
    return new Finding(
        finding.check(),
        finding.severity(),
        Phrase.format("%s: %s", String.join(", ", topics), finding.what()),
        finding.why(),
        finding.remedy(),
        finding.basis());
  }

  private Optional<Finding> openDecisions(List<TopicSettings> topics) {
    OpenDecisions open;
    try {
      open =
          new WorkerDecisions(spec, TopicSettings.sourceOf(spec), topics, broker, database)
              .withServers();
    } catch (ProgramException _) {
      return Optional.empty(); // The check of the database reports the reason.
    }
    return open.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Finding(
                "decisions",
                Severity.ERROR,
                open.summary(),
                "a worker does not start before you have decided",
                open.instructions()));
  }

  /**
   * The findings of one topic.
   *
   * @param isOfApplication whether an application consumes it, and the options name no handler.
   *     They then say nothing about its handler and key rules
   */
  private record Examination(List<Finding> findings, boolean isOfApplication) {}

  private Examination examine(TopicSettings topic, List<String> allTopics) {
    Function<String, CheckContext> contextOf =
        name ->
            CheckContext.of(
                topic.settings(),
                topic.topic(),
                name,
                broker,
                database.isEmbedded(),
                database.flags());
    CheckContext withoutDatabase = contextOf.apply(receive.group());
    if (Database.isMissingEmbeddedFile(database.url())) {
      return new Examination(
          withHandlers(Doctor.examineWithoutDatabase(broker, withoutDatabase), topic, List.of()),
          false);
    }
    try (Database open = Database.openShared(database.settings(CONNECTIONS, System.getenv()))) {
      String name = storedName(open, topic.topic(), allTopics);
      List<Finding> findings =
          withHandlers(
              Doctor.examine(broker, open, contextOf.apply(name)), topic, workers(open, name));
      boolean isOfApplication = isOfApplication(open, name, topic);
      if (!isOfApplication) {
        missingKeyRules(open, name, topic, allTopics.size() > 1).ifPresent(findings::add);
      }
      return new Examination(findings, isOfApplication);
    } catch (ProgramException failure) {
      return new Examination(
          withHandlers(Doctor.examine(broker, failure, withoutDatabase), topic, List.of()), false);
    }
  }

  /** Only {@code worker.jar} records a digest of its handlers' settings. */
  private boolean isOfApplication(Database open, String name, TopicSettings topic) {
    try {
      HandlerBuild last = new WorkerSettings(open.reading(), name).currentHandlers();
      return !last.names().isEmpty()
          && last.settings().isEmpty()
          && !WorkerDecisions.namesHandler(spec, TopicSettings.sourceOf(spec), topic);
    } catch (JdbiException unreadable) {
      return false; // The check of the schema reports the reason.
    }
  }

  private Optional<Finding> missingKeyRules(
      Database open, String name, TopicSettings topic, boolean isOneOfSeveral) {
    ConsumerRules given = topic.settings().keyRules();
    try {
      return new KeyRuleCheck(given, KeyRuleCheck.workerLine(topic.topic(), isOneOfSeveral))
          .remedy(
              HandlerKind.TRANSACTIONAL,
              given,
              open.reading().withHandle(handle -> new RecordedRules().read(handle, name)))
          .map(remedy ->
              new Finding(
                  "key rules",
                  Severity.ERROR,
                  KeyRuleCheck.problem(receive.group()),
                  "a worker does not start, because other rules can apply messages twice or out of order",
                  remedy));
    } catch (JdbiException unreadable) {
      return Optional.empty(); // The check of the schema reports the reason.
    }
  }

  private String storedName(Database open, String topic, List<String> allTopics) {
    try {
      return open.reading()
          .withHandle(handle -> new ConsumerNames(receive.group()).find(handle, topic, allTopics));
    } catch (JdbiException unreadable) {
      return receive.group(); // The check of the schema reports the reason.
    }
  }

  private static List<WorkerRow> workers(Database open, String name) {
    try {
      return open.reading().withHandle(handle -> new WorkerRows().list(handle, name));
    } catch (JdbiException unreadable) {
      return List.of(); // The check of the schema reports the reason.
    }
  }

  /**
   * Creates the handlers as a worker would, compares them with the workers', and adds the findings.
   */
  private List<Finding> withHandlers(
      Diagnosis diagnosis, TopicSettings topic, List<WorkerRow> workers) {
    List<Finding> findings = new ArrayList<>(diagnosis.findings());
    RunningHandlers running = RunningHandlers.of(workers);
    try (TopicHandlers loader = handling.loader(builtIn, TopicSettings.sourceOf(spec))) {
      Handlers handlers = loader.load(topic.handlerNames());
      findings.add(new Finding(HANDLERS, Severity.OK, handlers.description(), "", ""));
      handlers.warnings().forEach(warning -> findings.add(finding(warning)));
      // The default handler means nothing to an operator who checks an application's consumer.
      if (Settings.isGiven(spec.findOption("--handler"))
          || !topic.handlerNames().equals(handling.names())) {
        running = running.with(handlers.build());
      }
    } catch (ProgramException failure) {
      findings.add(
          new Finding(
              HANDLERS,
              Severity.ERROR,
              failure.getMessage(),
              "a worker does not start without its handlers",
              "--handler, --handlers-path"));
    }
    running.differing().map(DoctorCommand::differentHandlers).ifPresent(findings::add);
    return findings;
  }

  private static Finding finding(HandlerWarning warning) {
    return new Finding(HANDLERS, Severity.WARNING, warning.text(), warning.why(), warning.remedy());
  }

  private static Finding differentHandlers(String labels) {
    return new Finding(
        "other handlers",
        Severity.WARNING,
        "different handlers for one consumer group: " + labels,
        "a worker with another handler name waits; builds of one handler each get a part of the messages",
        "finish the update, or give each handler its own --group");
  }

  private static Table brief(Diagnosis diagnosis) {
    Table table = new Table("result", "check", "found");
    diagnosis
        .findings()
        .forEach(finding ->
            table.row(finding.severity().label(), finding.check(), finding.what().toString()));
    return table;
  }

  private static Table detailedTable(Diagnosis diagnosis) {
    Table table = new Table("result", "check", "found", "why", "mend");
    diagnosis
        .findings()
        .forEach(finding ->
            table.row(
                finding.severity().label(),
                finding.check(),
                finding.what().toString(),
                finding.why().toString(),
                finding.remedy().toString()));
    return table;
  }

  private static void explain(PrintWriter out, Finding finding) {
    out.println();
    out.println(finding.severity().label() + ": " + finding.what());
    out.println("  why:  " + finding.why());
    out.println("  fix:  " + finding.remedy());
  }
}
