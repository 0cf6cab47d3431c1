package dev.lanekeeper.worker.console;

import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.program.settings.DurationConverter;
import io.javalin.http.BadRequestResponse;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The fields of a submitted form. */
final class Form {
  private final Context request;
  private final String consumerGroup;
  private final String author;

  Form(Context request, String consumerGroup, String author) {
    this.request = request;
    this.consumerGroup = consumerGroup;
    this.author = author;
  }

  /** Returns the value of a field, or an empty string. */
  String text(String field) {
    return Optional.ofNullable(request.formParam(field)).orElse("");
  }

  /** Returns all values of a field, such as those of checkboxes. */
  List<String> texts(String field) {
    return request.formParams(field);
  }

  /** Returns the value of a field, and rejects the HTTP request if the field is missing. */
  String required(String field) {
    return Optional.ofNullable(request.formParam(field))
        .orElseThrow(() -> new BadRequestResponse("the form has no " + field));
  }

  /**
   * Parses a duration such as 10m. Returns empty for a blank field.
   *
   * @throws NotPossibleException if the value is not a duration
   */
  Optional<Duration> duration(String field) {
    String typed = text(field).strip();
    try {
      return typed.isEmpty()
          ? Optional.empty()
          : Optional.of(new DurationConverter().convert(typed));
    } catch (RuntimeException noDuration) {
      throw new NotPossibleException("\"" + typed + "\" is not a duration. Write 30s, 10m or 2h.");
    }
  }

  /** Returns the message group that the form names. */
  GroupKey group() {
    return new GroupKey(consumerGroup, required("topic"), required("name"));
  }

  /** Returns the operator's name and reason, for an action whose reason is optional. */
  Operator operator() {
    return Operator.of(author, text("reason"));
  }

  /**
   * Returns the operator's name and reason, for an action that requires a reason.
   *
   * @throws NotPossibleException if the reason is missing
   */
  Operator operatorWithReason() {
    if (text("reason").isBlank()) {
      throw new NotPossibleException("A reason is required, and is recorded.");
    }
    return operator();
  }

  Map<String, String> all() {
    Map<String, String> fields = new HashMap<>();
    request.formParamMap().forEach((name, values) -> fields.put(name, values.getFirst()));
    return fields;
  }
}
