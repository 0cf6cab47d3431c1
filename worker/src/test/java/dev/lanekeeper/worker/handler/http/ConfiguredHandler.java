package dev.lanekeeper.worker.handler.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.program.settings.DurationConverter;
import dev.lanekeeper.testing.Endpoint;
import dev.lanekeeper.worker.config.HandlerOptions;
import dev.lanekeeper.worker.handler.Handlers;
import dev.lanekeeper.worker.handler.TopicHandlers;
import dev.lanekeeper.worker.handler.ledger.LedgerProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The HTTP handler as a worker creates it from its command line. Thread-safe. */
final class ConfiguredHandler implements AutoCloseable {
  private final TopicHandlers loader;
  private final Handlers handlers;

  ConfiguredHandler(Endpoint endpoint, String... options) {
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.addAll(
        List.of("--handler=http", "--http-allow-private", "--http-url=" + endpoint.url()));
    HandlerOptions parsed = new HandlerOptions();
    new CommandLine(
            CommandSpec.create().addMixin("options", CommandSpec.forAnnotatedObject(parsed)))
        .registerConverter(Duration.class, new DurationConverter())
        .parseArgs(arguments.toArray(String[]::new));
    this.loader = parsed.loader(List.of(new LedgerProvider()), Optional.empty());
    this.handlers = loader.load(parsed.names());
  }

  /** Returns a message without properties, and so without a content type. */
  static Message plain(String body) {
    return new Message(
        "billing",
        "shop",
        "c-7",
        new DedupKey("shop", "p-1"),
        "purchase",
        Optional.empty(),
        Optional.empty(),
        OptionalLong.empty(),
        false,
        Optional.empty(),
        Optional.empty(),
        Map.of(),
        body.getBytes(UTF_8),
        "message-1",
        1,
        Optional.empty());
  }

  Handlers handlers() {
    return handlers;
  }

  EffectHandler handler() {
    return (EffectHandler) handlers.handler();
  }

  Optional<String> post(Message message) throws Exception {
    return handler().call(message, new IdempotencyKey("key-1"));
  }

  @Override
  public void close() {
    loader.close();
  }
}
