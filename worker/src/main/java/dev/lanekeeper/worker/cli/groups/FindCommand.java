package dev.lanekeeper.worker.cli.groups;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.core.message.BodyText;
import dev.lanekeeper.core.message.IdText;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import dev.lanekeeper.outbox.UnsentEvent;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.worker.config.PointInTime;
import dev.lanekeeper.worker.operate.MessageSearch;
import dev.lanekeeper.worker.store.FoundMessage;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Shows what happened to messages. */
@Command(
    name = "find",
    description = {
      "Find messages, and show what happened to them.",
      "",
      "The newest message comes first. A group's unsent events in the outbox come last. Without --group, all consumer groups are searched. In a large inbox, some ids are only found among the newest messages; the command then prints the time range that it has searched."
    },
    exitCodeList = {"0:A message was found.", "65:No message was found, apart from unsent events."},
    footer = {
      "  java -jar worker.jar find order-17",
      "  java -jar worker.jar find payment-4711 --since 7d --output json"
    })
public final class FindCommand extends ConsumerGroupCommand {
  private static final int MAX_LIMIT = 1000;

  @Mixin private OutputOptions output = new OutputOptions();

  @Parameters(
      paramLabel = "ID",
      description = "A message group, an event ID, a key or a RocketMQ message ID.")
  private String text = "";

  @Option(
      names = "--since",
      paramLabel = "DURATION",
      description =
          "Search all messages of this period before --until. This can be slow. Default: as far back as is quick.")
  private @Nullable Duration since;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      converter = PointInTime.Converter.class,
      description =
          "Search messages up to this time, such as 14:30 or 2026-05-02T14:30Z. Default: now.")
  private @Nullable PointInTime until;

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "20",
      description =
          "Show N messages at most, and as many unsent events. Default: ${DEFAULT-VALUE}.")
  private int limit = 20;

  @Override
  public Integer call() throws Exception {
    if (limit < 1 || limit > MAX_LIMIT) {
      throw new ProgramException(
          ErrorCategory.USAGE, "--limit has to be 1 or more, and at most " + MAX_LIMIT);
    }
    return groupOptions.hasExplicitConsumerGroup(spec)
        ? groupOptions.read(
            spec, database -> find(database, groupOptions.names(database.reading())))
        : groupOptions.runForAll(
            database -> find(database, new ConsumerOperations(database.reading()).names()));
  }

  private int find(Database database, List<String> consumerGroups) {
    ZonedDateTime now =
        database
            .reading()
            .withHandle(handle -> Dialect.of(handle).now(handle))
            .atZone(ZoneId.systemDefault());
    MessageSearch search = new MessageSearch(database.reading());
    MessageSearch.Result result =
        search.find(
            consumerGroups,
            new MessageSearch.Criteria(
                text,
                Optional.ofNullable(since),
                Optional.ofNullable(until).map(time -> time.before(now)),
                limit));
    print(search, result);
    PrintWriter err = err();
    if (result.isEmpty()) {
      err.println(
          "no message was found; it may still be in the broker, or retention has deleted it"
              + " ('history SOURCE#ID' shows whether it was applied)");
    }
    if (result.hasMore()) {
      err.println("more messages match; use --limit or --until");
    }
    result.limitation().ifPresent(note -> err.println(note + " --since searches further back."));
    return (result.messages().isEmpty() ? ExitCode.DATA : ExitCode.OK).code();
  }

  /** Prints the messages one at a time, because their payloads can be large. */
  private void print(MessageSearch search, MessageSearch.Result result) {
    PrintWriter out = out();
    boolean isJson = output.format() == OutputFormat.JSON;
    out.print(isJson ? "[" : "");
    String separator = "";
    List<Supplier<ObjectNode>> entries = new ArrayList<>();
    result.messages().forEach(message -> entries.add(() -> fields(search, message)));
    result.unsent().forEach(event -> entries.add(() -> fields(event, isJson)));
    for (Supplier<ObjectNode> entry : entries) {
      ObjectNode fields = entry.get();
      out.print(separator + (isJson ? fields.toString() : asText(fields)));
      separator = isJson ? "," : "\n";
    }
    out.print(isJson ? "]\n" : "");
    out.flush();
  }

  private static ObjectNode fields(MessageSearch search, FoundMessage message) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("id", message.dedupKey().toString());
    json.put("state", message.state());
    json.put("consumer_group", ConsumerNames.groupOf(message.group().consumerGroup()));
    json.put("topic", message.group().topic());
    json.put("group", message.group().name());
    message.sequence().ifPresent(sequence -> json.put("sequence", sequence));
    json.put("type", message.type());
    json.put("keys", message.keys());
    json.put("message_id", message.messageId());
    json.put("attempts", message.attempts());
    json.put("received_at", message.receivedAt().toString());
    json.put(
        message.table() == FoundMessage.Table.INBOX ? "settled_at" : "stored_at",
        message.storedAt().toString());
    search.content(message).ifPresent(content -> addContent(json, content));
    return json;
  }

  private static ObjectNode fields(UnsentEvent event, boolean isJson) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("id", event.dedupKey().toString());
    json.put("state", "unsent");
    json.put("topic", event.topic());
    json.put("group", event.messageGroup());
    json.put("sequence", event.sequence());
    json.put("type", event.type());
    json.put("stored_at", event.writtenAt().toString());
    if (isJson) {
      json.put("age_seconds", event.age().toSeconds());
      // Scripts can rely on these fields in every element.
      json.put("consumer_group", "").put("keys", "").put("message_id", "").put("attempts", 0);
      json.put("received_at", event.writtenAt().toString());
    } else {
      json.put("age", DurationText.of(event.age()));
    }
    event.problem().ifPresent(problem -> json.put("last_error", problem));
    return json;
  }

  private static void addContent(ObjectNode json, FoundMessage.Content content) {
    content.payload().ifPresent(body -> GroupJson.putBody(json, body));
    content.result().ifPresent(result -> json.put("result", result));
    content.error().ifPresent(error -> json.put("last_error", error));
  }

  private static String asText(ObjectNode fields) {
    StringBuilder text = new StringBuilder();
    fields.forEachEntry((name, node) -> {
      String value =
          switch (name) {
            case "id" -> BodyText.escape(IdText.readable(node.asString()));
            case "last_error" ->
                node.asString()
                    .lines()
                    .map(BodyText::escape)
                    .collect(Collectors.joining("\n" + " ".repeat(16)));
            default -> BodyText.line(node.asString().getBytes(UTF_8));
          };
      if (!value.isEmpty()) {
        text.append(String.format(Locale.ROOT, "%-16s%s%n", name.replace('_', ' '), value));
      }
    });
    return text.toString();
  }
}
