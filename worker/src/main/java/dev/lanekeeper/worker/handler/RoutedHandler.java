package dev.lanekeeper.worker.handler;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.Reconciliation;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;

/**
 * Combines several handlers: each message goes to the one that declares its type, and a message of
 * another type is rejected. The handlers share one inbox, and a group's messages stay in order
 * across them. Thread-safe.
 */
final class RoutedHandler implements EffectHandler {
  private final Map<String, MessageHandler> byType;

  private RoutedHandler(Map<String, MessageHandler> byType) {
    this.byType = byType;
  }

  /**
   * Creates a router in which each type has exactly one handler.
   *
   * @throws ProgramException when two handlers declare one type, or one declares none
   */
  static RoutedHandler of(Map<HandlerCandidate, MessageHandler> handlers) {
    Map<String, MessageHandler> byType = new TreeMap<>();
    Map<String, HandlerCandidate> owners = new TreeMap<>();
    handlers.forEach((candidate, handler) -> {
      if (candidate.types().isEmpty()) {
        throw configurationError(
            candidate + " declares no types, so it cannot be combined with other handlers");
      }
      for (String type : candidate.types()) {
        HandlerCandidate other = owners.putIfAbsent(type, candidate);
        if (other != null) {
          throw configurationError(
              String.format(
                  Locale.ROOT,
                  "type %s: both %s and %s handle it; name one of them",
                  type,
                  other,
                  candidate));
        }
        byType.put(type, handler);
      }
    });
    return new RoutedHandler(byType);
  }

  private static ProgramException configurationError(String reason) {
    return new ProgramException(ErrorCategory.CONFIGURATION, "--handler: " + reason);
  }

  @Override
  public Optional<String> handle(Message message, Handle handle) throws Exception {
    return handlerOf(message).handle(message, handle);
  }

  @Override
  public boolean hasEffect(Message message) {
    return handlerOf(message) instanceof EffectHandler effects && effects.hasEffect(message);
  }

  @Override
  public Optional<String> call(Message message, IdempotencyKey key) throws Exception {
    return effectsOf(message).call(message, key);
  }

  @Override
  public Reconciliation reconcile(Message message, IdempotencyKey key) throws Exception {
    return effectsOf(message).reconcile(message, key);
  }

  @Override
  public Optional<String> settle(Message message, Optional<String> result, Handle handle)
      throws Exception {
    return effectsOf(message).settle(message, result, handle);
  }

  @Override
  public Duration longestCall(Message message) {
    return effectsOf(message).longestCall(message);
  }

  @Override
  public boolean mayCallAgain(Message message) {
    return effectsOf(message).mayCallAgain(message);
  }

  private EffectHandler effectsOf(Message message) {
    return (EffectHandler) handlerOf(message);
  }

  @Override
  public Optional<String> messageGroupOf(Message message) {
    return handlerOf(message).messageGroupOf(message);
  }

  @Override
  public boolean canShareTransactions() {
    return byType.values().stream().allMatch(MessageHandler::canShareTransactions);
  }

  @Override
  public List<String> setUpStatements() {
    return byType.values().stream()
        .distinct()
        .flatMap(handler -> handler.setUpStatements().stream())
        .toList();
  }

  @Override
  public void repeated(Message message, String result) throws Exception {
    handlerOf(message).repeated(message, result);
  }

  private MessageHandler handlerOf(Message message) {
    MessageHandler handler = byType.get(message.type());
    if (handler == null) {
      throw new RejectedMessageException(
          String.format(
              Locale.ROOT,
              "no handler is configured for type \"%s\"; the handled types are %s",
              message.type(),
              byType.keySet()));
    }
    return handler;
  }
}
