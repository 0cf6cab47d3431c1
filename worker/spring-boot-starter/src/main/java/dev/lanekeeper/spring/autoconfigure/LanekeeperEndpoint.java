package dev.lanekeeper.spring.autoconfigure;

import dev.lanekeeper.engine.LaneConsumer;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.LanekeeperException;
import dev.lanekeeper.engine.Operations;
import dev.lanekeeper.engine.ParkedGroupDetails;
import dev.lanekeeper.engine.RedriveResult;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.lang.Nullable;

/**
 * Offers the {@link Operations} of all consumers over HTTP. Optional parameters have Spring's
 * {@link Nullable}, because Spring Boot 3 knows no other annotation for them. Thread-safe.
 */
@WebEndpoint(id = "lanekeeper")
class LanekeeperEndpoint {
  private static final int DEFAULT_LIMIT = 100;
  private static final int MAX_LIMIT = 1000;
  private static final String ANONYMOUS = "anonymous";
  private static final String HOW_TO_SHOW = "set " + EndpointAccess.SHOW_PAYLOADS + "=true";
  private static final String HIDDEN_PROBLEM =
      "not every message was applied. The reason can quote a payload; to see it, " + HOW_TO_SHOW;
  private static final Map<String, Object> DONE = Map.of("done", true);

  private final Lanekeeper engine;
  private final boolean allowsActions;

  /** Whether responses may have payloads, and the errors of messages, which can quote them. */
  private final boolean showsPayloads;

  LanekeeperEndpoint(Lanekeeper engine, boolean allowsActions, boolean showsPayloads) {
    this.engine = engine;
    this.allowsActions = allowsActions;
    this.showsPayloads = showsPayloads;
  }

  /** Returns the consumers and the outbox, from memory. */
  @ReadOperation
  Map<String, Object> overview() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("consumers", engine.consumers().stream().map(LanekeeperEndpoint::describe).toList());
    fields.put("outbox", OutboxReport.details(engine, showsPayloads));
    fields.put("actionsAllowed", allowsActions);
    return fields;
  }

  /** Returns the parked groups of a consumer group, or the one that {@code group} names. */
  @ReadOperation
  WebEndpointResponse<Map<String, Object>> parked(
      @Selector String consumerGroup,
      @Nullable String topic,
      @Nullable String group,
      @Nullable Boolean payload,
      @Nullable Integer limit) {
    return respond(() -> {
      boolean wantsPayload = Boolean.TRUE.equals(payload);
      int max = limit == null ? DEFAULT_LIMIT : limit;
      Refusal.unless(showsPayloads || !wantsPayload, 403, "payloads are hidden; " + HOW_TO_SHOW);
      Refusal.unless(group != null || !wantsPayload, 400, "payload needs the parameter group");
      Refusal.unless(max >= 1 && max <= MAX_LIMIT, 400, "limit has to be from 1 to " + MAX_LIMIT);
      List<Map<String, Object>> parked = new ArrayList<>();
      boolean hasMore = false;
      for (LaneConsumer consumer : consumers(consumerGroup, topic)) {
        Operations operations = consumer.operations(ANONYMOUS, "");
        List<ParkedGroupDetails> found =
            group == null
                ? operations.parkedGroups(max + 1)
                : operations.parkedGroup(group).stream().toList();
        hasMore |= found.size() > max;
        for (ParkedGroupDetails details : found.stream().limit(max).toList()) {
          Map<String, Object> fields = describe(consumer, details);
          if (wantsPayload) {
            operations.payload(details.name()).ifPresent(body -> putPayload(fields, body));
          }
          parked.add(fields);
        }
      }
      return hasMore ? Map.of("parked", parked, "more", true) : Map.of("parked", parked);
    });
  }

  /** Runs an action, which is recorded with the user's name and the reason. */
  @WriteOperation
  WebEndpointResponse<Map<String, Object>> act(
      SecurityContext security,
      @Selector String consumerGroup,
      @Selector String action,
      @Nullable String reason,
      @Nullable String topic,
      @Nullable String group,
      @Nullable String eventId) {
    return respond(() -> {
      Refusal.unless(
          allowsActions, 403, "actions are off; set " + EndpointAccess.PROPERTY + "=unrestricted");
      String user =
          Optional.ofNullable(security.getPrincipal()).map(Principal::getName).orElse(ANONYMOUS);
      List<Operations> topics =
          consumers(consumerGroup, topic).stream()
              .map(consumer -> consumer.operations(user, require(reason, "reason")))
              .toList();
      return switch (action) {
        case "pause", "resume" -> {
          Refusal.unless(
              group == null,
              400,
              action + " acts on all groups; for one group, use " + action + "-group");
          yield onEach(topics, action.equals("pause") ? Operations::pause : Operations::resume);
        }
        case "pause-group" -> {
          only(topics).pauseGroup(require(group, "group"));
          yield DONE;
        }
        case "resume-group" -> {
          only(topics).resumeGroup(require(group, "group"));
          yield DONE;
        }
        case "redrive" -> describe(only(topics).redriveWithResult(require(group, "group")));
        case "redrive-all" -> {
          Refusal.unless(
              group == null, 400, "redrive-all acts on all groups; for one group, use redrive");
          yield total(topics, Operations::redriveAll);
        }
        case "replay-dead-letters" -> {
          Refusal.unless(
              group == null && eventId == null, 400, action + " acts on all dead letters");
          yield total(topics, Operations::replayDeadLetters);
        }
        case "accept-loss" -> {
          Refusal.unless(group == null, 400, action + " acts on all groups");
          only(topics).acceptLoss();
          yield DONE;
        }
        case "skip" ->
            Map.of(
                "done",
                true,
                "detail",
                only(topics).skipHead(require(group, "group"), require(eventId, "eventId")));
        default ->
            throw new Refusal(
                404,
                "the actions are pause, resume, pause-group, resume-group, redrive, redrive-all, skip, replay-dead-letters and accept-loss");
      };
    });
  }

  private List<LaneConsumer> consumers(String consumerGroup, @Nullable String topic) {
    List<LaneConsumer> found =
        engine.consumers().stream()
            .filter(consumer -> consumer.consumerGroup().equals(consumerGroup))
            .filter(consumer -> topic == null || consumer.topic().equals(topic))
            .toList();
    Refusal.unless(
        !found.isEmpty(),
        404,
        "no listener has this consumer group and topic; the listeners are "
            + engine.consumers().stream()
                .map(consumer -> consumer.consumerGroup() + " on " + consumer.topic())
                .toList());
    return found;
  }

  /** Runs an action on each topic, even if the state of an earlier one does not allow it. */
  private static Map<String, Object> onEach(List<Operations> topics, Consumer<Operations> action) {
    List<String> refusals = new ArrayList<>();
    for (Operations topic : topics) {
      try {
        action.accept(topic);
      } catch (LanekeeperException failure) {
        if (failure.category() != LanekeeperException.Category.NOT_POSSIBLE) {
          throw failure;
        }
        refusals.add(String.valueOf(failure.getMessage()));
      }
    }
    String problem = String.join("; ", refusals);
    Refusal.unless(refusals.size() < topics.size(), 409, problem);
    return refusals.isEmpty() ? DONE : Map.of("done", false, "problem", problem);
  }

  private interface Redrive {
    RedriveResult run(Operations topic) throws InterruptedException;
  }

  private Map<String, Object> total(List<Operations> topics, Redrive redrive)
      throws InterruptedException {
    record Total(int processedMessages, Optional<String> problem) implements RedriveResult {}

    List<RedriveResult> results = new ArrayList<>();
    for (Operations topic : topics) {
      results.add(redrive.run(topic));
    }
    return describe(
        new Total(
            results.stream().mapToInt(RedriveResult::processedMessages).sum(),
            results.stream()
                .flatMap(result -> result.problem().stream())
                .reduce((first, next) -> first + "; " + next)));
  }

  private static Operations only(List<Operations> topics) {
    Refusal.unless(
        topics.size() == 1, 400, "the consumer group has several topics; add the parameter topic");
    return topics.getFirst();
  }

  private static String require(@Nullable String value, String name) {
    if (value == null || value.isEmpty()) {
      throw new Refusal(400, "the parameter " + name + " is missing");
    }
    return value;
  }

  private static Map<String, Object> describe(LaneConsumer consumer) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("consumerGroup", consumer.consumerGroup());
    fields.putAll(HealthReport.details(consumer, consumer.health()));
    return fields;
  }

  private Map<String, Object> describe(LaneConsumer consumer, ParkedGroupDetails group) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("topic", consumer.topic());
    fields.put("group", group.name());
    fields.put("reason", group.reason());
    group.error().filter(_ -> showsPayloads).ifPresent(error -> fields.put("error", error));
    fields.put("waitingSeconds", group.waitingTime().toSeconds());
    fields.put("heldMessages", group.heldMessages());
    group.eventId().ifPresent(id -> fields.put("eventId", id));
    return fields;
  }

  private Map<String, Object> describe(RedriveResult result) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("done", result.problem().isEmpty());
    fields.put("processedMessages", result.processedMessages());
    result
        .problem()
        .ifPresent(problem -> fields.put("problem", showsPayloads ? problem : HIDDEN_PROBLEM));
    return fields;
  }

  private static void putPayload(Map<String, Object> fields, byte[] body) {
    try {
      fields.put(
          "payload", StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString());
    } catch (CharacterCodingException _) {
      fields.put("payloadBase64", Base64.getEncoder().encodeToString(body));
    }
  }

  private interface Call {
    Map<String, Object> run() throws InterruptedException;
  }

  private static WebEndpointResponse<Map<String, Object>> respond(Call call) {
    try {
      return new WebEndpointResponse<>(call.run());
    } catch (Refusal refusal) {
      return error(refusal.status, refusal.getMessage());
    } catch (LanekeeperException failure) {
      return error(
          switch (failure.category()) {
            case NOT_POSSIBLE -> 409;
            case UNAVAILABLE -> 503;
            case CONFIGURATION -> 500;
          },
          failure.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return error(503, "the service is stopping; check whether the group is still parked");
    }
  }

  private static WebEndpointResponse<Map<String, Object>> error(int status, @Nullable String text) {
    return new WebEndpointResponse<>(Map.of("error", String.valueOf(text)), status);
  }

  /** A request that is wrong or not allowed, with its HTTP status. */
  private static final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final int status;

    Refusal(int status, String message) {
      super(message);
      this.status = status;
    }

    static void unless(boolean condition, int status, String message) {
      if (!condition) {
        throw new Refusal(status, message);
      }
    }
  }
}
