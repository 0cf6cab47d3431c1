package dev.lanekeeper.worker.cli.consumer;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.consumer.TopicConsumer;
import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import dev.lanekeeper.engine.internal.operate.ConsumerStatus;
import dev.lanekeeper.engine.internal.operate.request.Requests;
import dev.lanekeeper.engine.internal.store.LeftBehind;
import dev.lanekeeper.outbox.OutboxBacklog;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.worker.cli.groups.ConsumerGroupOptions;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * A picocli mixin that selects the consumer groups on which a command acts: a single one or, with
 * {@code --all}, every consumer group in the database.
 */
final class ConsumerSelection {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConsumerGroupOptions groupOptions = new ConsumerGroupOptions();

  @Option(
      names = "--all",
      fallbackValue = "true",
      description = "Do this for all consumer groups of the database.")
  private boolean all;

  boolean isAll() {
    if (all && spec.commandLine().getParseResult().hasMatchedOption("--group")) {
      throw new ProgramException(ErrorCategory.USAGE, "use either --all or --group");
    }
    return all;
  }

  /** Runs a callback that changes the selected consumer groups. */
  <T> T run(ConsumerGroupOptions.DatabaseCallback<T> callback) throws Exception {
    return isAll() ? groupOptions.runForAll(callback) : groupOptions.run(callback);
  }

  /** Runs a callback that reads the selected consumer groups. */
  <T> T read(ConsumerGroupOptions.DatabaseCallback<T> callback) throws Exception {
    return isAll() ? groupOptions.runForAll(callback) : groupOptions.read(spec, callback);
  }

  /** Returns the names under which the selected consumer groups and topics are stored. */
  List<String> names(Database database) {
    return isAll()
        ? new ConsumerOperations(database.reading()).names()
        : groupOptions.names(database.reading());
  }

  private static Optional<String> topicOf(Database database, ConsumerStatus status) {
    return database
        .reading()
        .withHandle(handle -> ConsumerNames.distinguishingTopic(handle, status.consumerGroup()));
  }

  /** Returns what other consumer groups have left of the topics of a stored name. */
  private List<LeftBehind> leftBehind(Jdbi jdbi, String name) {
    List<TopicConsumer> topics =
        isAll()
            ? jdbi.withHandle(new ConsumerNames(ConsumerNames.groupOf(name))::topics)
            : groupOptions.topics(jdbi);
    return topics.stream()
        .filter(topic -> topic.name().equals(name))
        .flatMap(topic -> jdbi.withHandle(handle -> LeftBehind.find(handle, topic)).stream())
        .toList();
  }

  /**
   * Prints the states of consumer groups. With {@code --all} or several topics, JSON output is an
   * array.
   */
  void print(Database database, List<ConsumerStatus> statuses, OutputFormat format) {
    PrintWriter out = spec.commandLine().getOut();
    List<OutboxBacklog> outbox = OutboxBacklog.read(database.reading());
    List<StatusView> views =
        statuses.stream()
            .map(status ->
                new StatusView(
                    status,
                    topicOf(database, status),
                    new Requests(database, status.consumerGroup()).open(),
                    outbox,
                    leftBehind(database.reading(), status.consumerGroup())))
            .toList();
    if (views.isEmpty()) {
      spec.commandLine()
          .getErr()
          .println("warning: the database has no consumer groups; check --db");
    }
    switch (format) {
      case JSON ->
          out.println(
              isAll() || views.size() > 1
                  ? JsonNodeFactory.instance
                      .arrayNode()
                      .addAll(views.stream().map(StatusView::json).toList())
                  : views.getFirst().json());
      case TABLE -> {
        if (views.isEmpty()) { // The database of a service that only sends.
          StatusView.printOutbox(outbox, out);
        }
        for (int i = 0; i < views.size(); i++) {
          if (i > 0) {
            out.println();
          }
          views.get(i).print(out);
        }
      }
    }
  }
}
