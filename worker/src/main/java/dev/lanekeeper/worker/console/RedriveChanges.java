package dev.lanekeeper.worker.console;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.request.ItemOutcome;
import dev.lanekeeper.engine.internal.operate.request.ItemResult;
import dev.lanekeeper.engine.internal.operate.request.Request;
import dev.lanekeeper.engine.internal.operate.request.RequestItem;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** Handles the forms that start and stop redrives. Thread-safe. */
final class RedriveChanges {
  private static final Duration RESULT_TIMEOUT = Duration.ofSeconds(8);

  private final Pages pages;
  private final BlockedGroups blocked;
  private final RedrivePlans plans;
  private final BackgroundRequests background;

  RedriveChanges(Pages pages, RedrivePlans plans, BackgroundRequests background) {
    this.pages = pages;
    this.blocked = pages.blocked();
    this.plans = plans;
    this.background = background;
  }

  /** Starts the redrive of previously selected groups, and returns the URL of its progress page. */
  synchronized String start(Form form) {
    Request.Limits limits =
        new Request.Limits(
            number(form, "canaries", Integer::valueOf, "The number of groups to try first"),
            number(form, "rate", Double::valueOf, "The number of messages per second"));
    if (limits.messagesPerSecond().filter(rate -> !(rate > 0)).isPresent()) {
      throw new NotPossibleException("The number of messages per second has to be above 0.");
    }
    if (limits.canaries().filter(groups -> groups < 0).isPresent()) {
      throw new NotPossibleException("The number of groups to try first cannot be below 0.");
    }
    if (pages.bulkRedrive().isPresent()) {
      throw new NotPossibleException(
          "Another redrive is running. Wait until it has ended, or stop it.");
    }
    String id = form.required("id");
    if (pages.requests().find(id).isPresent()) {
      throw new NotPossibleException("This redrive was already started.");
    }
    RedrivePlan plan =
        plans
            .find(id)
            .orElseThrow(() ->
                new NotPossibleException(
                    "The console no longer knows this list of groups. Select them again."));
    var _ =
        background.submit(
            new Request(id, Request.Kind.REDRIVE, form.operator(), limits),
            plan.groups().stream().map(RequestItem::of).toList());
    plans.markStarted(plan);
    return RedrivePage.url(plan);
  }

  private static <T> Optional<T> number(
      Form form, String field, Function<String, T> parser, String name) {
    String text = form.text(field).strip();
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(parser.apply(text));
    } catch (NumberFormatException malformed) {
      throw new NotPossibleException(name + " is \"" + text + "\", which is not a number.");
    }
  }

  String stop(Form form) {
    background.stop(form.required("id"));
    return "The redrive stops after the current message.";
  }

  /** Redrives one group immediately, without a confirmation page. */
  String redriveOne(Form form) {
    GroupKey key = form.group();
    BlockedGroup group =
        blocked
            .parked(key)
            .orElseThrow(() -> new NotPossibleException("The group is not parked any more."));
    Optional<ItemResult> result =
        background.execute(
            Request.Kind.REDRIVE, form.operator(), RequestItem.of(group), RESULT_TIMEOUT);
    if (result.isEmpty()) {
      return key.name() + " is being redriven. This page shows how many messages are left.";
    }
    String processed = CountText.of(result.get().processed(), "message") + " processed";
    ItemOutcome outcome = result.get().outcome();
    if (!outcome.isDone()) {
      throw new NotPossibleException(
          "It is still parked, with " + processed + ": " + outcome.detail());
    }
    return key.name() + " moves again, with " + processed + ".";
  }
}
