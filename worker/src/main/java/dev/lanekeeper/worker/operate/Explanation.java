package dev.lanekeeper.worker.operate;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.message.BodyText;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.message.ProducerHints;
import dev.lanekeeper.core.message.QueueGroup;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.engine.internal.operate.Action;
import dev.lanekeeper.engine.internal.operate.NextStep;
import dev.lanekeeper.engine.internal.operate.NextStep.Kind;
import dev.lanekeeper.engine.internal.operate.SkipHeadAction;
import dev.lanekeeper.outbox.UnsentEvent;
import dev.lanekeeper.worker.store.HeldSummary;
import dev.lanekeeper.worker.store.ReportQueries;
import dev.lanekeeper.worker.store.StoredErrors;
import java.net.HttpURLConnection;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Explains why a group is blocked, and suggests actions that fix it. */
public final class Explanation {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private static final String FIRST_SEQUENCE_ADVICE =
      "If the numbers of your groups do not begin at 1, restart the workers with --first-sequence"
          + " any, so that new groups start with their first message.";

  private final GroupReport.Detail detail;
  private final ReportQueries.Group group;
  private final GroupKey key;

  private Explanation(GroupReport.Detail detail) {
    this.detail = detail;
    this.group = detail.group();
    this.key = group.key();
  }

  /** Returns the explanation of a group's state as multi-line text. */
  public static String of(GroupReport.Detail detail, CommandHints commands) {
    return advice(detail).text(commands);
  }

  /** Returns the explanation with the description and the suggested actions as separate parts. */
  public static Advice advice(GroupReport.Detail detail) {
    Advice advice = withUnsent(new Explanation(detail).advice(), detail.unsent());
    detail
        .deferralLimit()
        .ifPresent(
            limit -> advice.option(limit.summary() + ". " + BodyText.escape(limit.detail())));
    return QueueGroup.matches(detail.group().key().name())
        ? advice.option(
            "This group has all messages of one queue that have no group of their own. "
                + QueueGroup.ADVICE
                + ".")
        : advice;
  }

  private Advice advice() {
    return switch (group.state()) {
      case OPEN -> detail.deferred() > 0 ? busy() : open();
      case WAITING -> group.missingSequence().isPresent() ? waiting() : draining();
      case PAUSED -> paused();
      case ENDED ->
          new Advice(
                  (group.lastSequence() > 0
                          ? "The last message of its sequence, " + group.lastSequence() + ","
                          : "Its last message")
                      + " was applied. Later messages are refused and become dead letters.")
              .option("To accept messages again:", suggest(Kind.REOPEN))
              .option(
                  "Or, if its numbers have started again, to apply the refused messages:",
                  suggest(Kind.RESTART));
      case PARKED -> withRevert(parked());
    };
  }

  private Advice open() {
    String position =
        (group.lastSequence() > 0
                ? "its last settled sequence is " + group.lastSequence() + ", and "
                : "")
            + "the next message is processed when it arrives.";
    return new Advice(
        detail.unsent().isEmpty()
            ? "It is not blocked: "
                + position
                + " If messages are missing, look at the producer and at the backlog of the topic."
            : "It has unsent events. No received message waits: " + position);
  }

  private static Advice withUnsent(Advice advice, List<UnsentEvent> unsent) {
    for (String topic : unsent.stream().map(UnsentEvent::topic).distinct().toList()) {
      List<UnsentEvent> events =
          unsent.stream().filter(event -> event.topic().equals(topic)).toList();
      events.forEach(
          event -> advice.option("Waits in the outbox: " + BodyText.escape(event.describe())));
      if (events.size() == GroupReport.MAX_UNSENT) {
        advice.option("More may follow; 'find' lists them.");
      }
      events
          .getFirst()
          .problem()
          .ifPresent(problem ->
              advice.option(BodyText.escape("Error of topic " + topic + ": " + problem)));
    }
    return unsent.isEmpty()
        ? advice
        : advice.option("If the events stay there, follow ops/README.md#the-outbox-is-stuck.");
  }

  private Advice busy() {
    return inProgress(
            "It is not parked: the workers are processing its "
                + CountText.of(detail.deferred(), "deferred message")
                + " in order. Messages wait in the database while their group is slow, retries, or receives more than it can process.",
            detail.deferredError())
        .option("To see their attempts and errors:", suggest(Kind.FIND));
  }

  private Advice draining() {
    return inProgress(
        "The workers are processing its held messages, and "
            + group.heldCount()
            + (group.heldCount() == 1 ? " is" : " are")
            + " left.",
        detail.head().flatMap(HeldSummary::lastError));
  }

  private Advice waiting() {
    String situation =
        (detail.gaps().isSingleNumber() ? "It waits for sequence " : "It waits for sequences ")
            + detail.gaps()
            + ", and holds "
            + CountText.of(group.heldCount(), "later message")
            + ".";
    if (detail.deferredError().isPresent()) {
      return inProgress(situation, detail.deferredError());
    }
    Advice advice =
        new Advice(
            situation
                + " A missing message is still in the topic, or was never sent. The group"
                + " is parked when --gap-timeout has passed, and only then can its gap be skipped.");
    return detail.awaitsFirstSequence()
        ? advice.option(
            FIRST_SEQUENCE_ADVICE
                + " This group keeps waiting. Once it is parked, continue it with:",
            detail.onHead(Kind.SKIP_HEAD))
        : advice;
  }

  /** Describes a group that workers process, with the last error of its next message. */
  private Advice inProgress(String situation, Optional<String> error) {
    Advice advice =
        new Advice(situation + lastError("The next message has failed, and is retried", error))
            .option(
                "If the number does not fall, 'status' shows whether a handler hangs, and which workers run.");
    return error.isEmpty()
        ? advice
        : advice.option(
            "Fix the cause. Or, to continue without this message, pause the group, and look at it again:",
            suggest(Kind.PAUSE));
  }

  private Advice paused() {
    Optional<String> error = detail.head().flatMap(HeldSummary::lastError);
    Advice advice =
        new Advice(
                group.changedBy()
                    + " paused it at "
                    + TIME.format(group.changedAt())
                    + pauseReason()
                    + ". "
                    + heldMessages()
                    + lastError("The first has failed", error))
            .option("To continue it:", suggest(Kind.RESUME));
    boolean isSkippable =
        detail
            .firstMessage()
            .filter(
                head -> SkipHeadAction.obstacleWhilePaused(head, group.lastSequence()).isEmpty())
            .isPresent();
    return error.isPresent() && isSkippable && !detail.hasOtherContent()
        ? advice.option(
            "To continue without that message, first run:", detail.onHead(Kind.SKIP_HEAD))
        : advice;
  }

  private Advice parked() {
    Optional<HeldSummary> head = detail.head();
    String name = head.map(message -> message.dedupKey().toString()).orElse("its head");
    if (head.filter(HeldSummary::isCorrected).isPresent()) {
      return new Advice(
              name + " has a corrected payload, which was not processed yet. " + heldMessages())
          .option("To process it:", suggest(Kind.REDRIVE))
          .option("Or, to correct it again:", detail.onHead(Kind.REPLACE_HEAD));
    }
    if (group.reason().equals(Optional.of(BlockedGroup.UNFINISHED_REDRIVE))) {
      return new Advice(
              "Its redrive has not finished; "
                  + name
                  + " is next. "
                  + heldMessages()
                  + lastError("Its last attempt has failed", head.flatMap(HeldSummary::lastError)))
          .option("If 'status' shows no open request, continue with:", suggest(Kind.REDRIVE));
    }
    Optional<String> recorded = head.flatMap(HeldSummary::lastError);
    String error = recorded.map(ErrorText::brief).orElse("no error recorded");
    if (recorded.filter(ErrorText::hasLaterError).isPresent()) {
      return withOtherContent(
          new Advice(
                  heldMessages()
                      + lastError("The last attempt of " + name + " has failed", recorded))
              .option("Fix the cause, then:", suggest(Kind.REDRIVE))
              .option("Or, to continue without it:", detail.onHead(Kind.SKIP_HEAD)));
    }
    return switch (Reason.ofLabel(group.reason().orElse(Reason.BEHIND.label()))) {
      case ATTEMPTS ->
          withOtherContent(
              failure(
                      "The handler failed for "
                          + name
                          + " in all of its "
                          + head.map(HeldSummary::attempts).orElse(0)
                          + " attempts: "
                          + sentence(error)
                          + heldMessages())
                  .option("Fix the cause, then:", suggest(Kind.REDRIVE)));
      case REJECTED -> rejected(name, error);
      case MISROUTED -> misrouted(name, error);
      case CONFLICT -> conflict(name, error);
      case GAP -> gap();
      case REORDERED ->
          new Advice(name + " is out of order: " + sentence(error) + heldMessages())
              .option("To apply it and the other late messages anyway:", suggest(Kind.REDRIVE))
              .option("Or, to continue without it:", detail.onHead(Kind.SKIP_HEAD))
              .option(
                  "If the producer always spreads a group over several queues, and their order does not matter, set on-reordered=apply.");
      case PARTLY_APPLIED ->
          new Advice(
                  "The handler did not finish "
                      + name
                      + " in one transaction: "
                      + sentence(error)
                      + heldMessages())
              .option("Fix the handler and undo what it has stored, then:", suggest(Kind.REDRIVE))
              .option("Or complete the changes yourself, then:", detail.onHead(Kind.SKIP_HEAD));
      case UNKNOWN_EFFECT -> unknownEffect(name, error);
      case EARLY, BEHIND, ENDED, STALE, REPLACED ->
          new Advice("It is parked, and no reason is recorded. " + heldMessages())
              .option("Try:", suggest(Kind.REDRIVE));
    };
  }

  /**
   * Describes a handler's failure, with the event's type and the exception if they are recorded.
   */
  private Advice failure(String situation) {
    Advice advice = new Advice(situation);
    detail
        .firstMessage()
        .flatMap(head -> head.keys().type())
        .filter(type -> !type.isEmpty())
        .ifPresent(type -> advice.option("Event type: " + BodyText.escape(type)));
    detail
        .head()
        .flatMap(HeldSummary::lastError)
        .flatMap(ErrorText::origin)
        .ifPresent(origin -> advice.option("Exception: " + origin));
    return advice;
  }

  private Advice gap() {
    if (group.missingSequence().isEmpty()) {
      return new Advice(
          "The missing message has arrived, so a worker continues the group. " + heldMessages());
    }
    Gaps gaps = detail.gaps();
    return new Advice(
            (gaps.isSingleNumber() ? "Sequence " : "Sequences ")
                + gaps
                + " did not come within --gap-timeout. "
                + heldMessages())
        .option("Send the missing messages. The group then continues by itself.")
        .option(
            detail.awaitsFirstSequence()
                ? FIRST_SEQUENCE_ADVICE
                    + " Then, to continue this group without "
                    + gaps.first()
                    + ":"
                : "Or, to continue without " + gaps.first() + ":",
            detail.onHead(Kind.SKIP_HEAD));
  }

  private Advice unknownEffect(String name, String error) {
    Advice advice =
        new Advice(
            "It is unknown whether the effect of "
                + name
                + " outside the database happened: "
                + sentence(error)
                + heldMessages());
    if (detail.mayCallAgain()) {
      return advice.option(EffectAdvice.REDRIVE_ADVICE, suggest(Kind.REDRIVE));
    }
    return advice
        .option(
            "Find out, and record the answer for the KEY in the list. Add --happened or --did-not-happen:",
            suggest(Kind.LIST_EFFECTS),
            suggest(Kind.RESOLVE_EFFECT))
        .option("Or let the handler find out:", suggest(Kind.RECONCILE_EFFECTS))
        .option("Then:", suggest(Kind.REDRIVE));
  }

  private Advice rejected(String name, String error) {
    Optional<Integer> status = StoredErrors.httpStatus(error).filter(Explanation::refusesRequest);
    if (status.isPresent()) {
      return withOtherContent(refusedRequest(name, error, status.get()));
    }
    Advice advice =
        failure(name + " can never succeed as it is: " + sentence(error) + heldMessages());
    if (detail.hint().isPresent()) {
      return withOtherRules(advice, detail.hint().get())
          .option("Or, to continue without it:", detail.onHead(Kind.SKIP_HEAD));
    }
    return withOtherContent(
        advice
            .option("The handler or its settings may be wrong. If so, fix them or roll back.")
            .option(
                "If a service or its data is wrong, repair that. After either fix:",
                suggest(Kind.REDRIVE))
            .option(
                "If the message is wrong, correct it, and then redrive the group:",
                detail.onHead(Kind.REPLACE_HEAD))
            .option("Or, to continue without it:", detail.onHead(Kind.SKIP_HEAD)));
  }

  /**
   * Returns whether a gateway or a deployment can cause a refusal. Only 400 and 422 blame the
   * content.
   */
  private static boolean refusesRequest(int status) {
    return status > 400 && status < 500 && status != 422;
  }

  private Advice refusedRequest(String name, String error, int status) {
    Advice advice =
        new Advice("The request for " + name + " was refused: " + sentence(error) + heldMessages());
    if (status == HttpURLConnection.HTTP_UNSUPPORTED_TYPE) {
      advice
          .option(
              "The endpoint does not accept the content type. By default, a message that declares none is posted as application/octet-stream.")
          .option(
              "If it declares none and is JSON, restart the workers with --http-content-type application/json. Otherwise let the endpoint accept its type. Then:",
              suggest(Kind.REDRIVE));
    } else {
      advice
          .option(
              "The cause may be a gateway, a deployment or credentials. Fix it, then:",
              suggest(Kind.REDRIVE))
          .option(
              "To retry this status in future, also with --redrive-after, start the workers with --http-retry-statuses "
                  + status
                  + ".");
    }
    return advice.option("Or, to continue without it:", detail.onHead(Kind.SKIP_HEAD));
  }

  private Advice withOtherRules(Advice advice, ProducerHints.Hint hint) {
    String restart =
        "It looks like " + hint.producer() + ". Restart the workers with " + hint.settings();
    if (hint.options().containsKey(CoreSettings.GROUP_KEY.key())
        && QueueGroup.matches(key.name())) {
      return advice.option(restart + ". They then process the held messages.");
    }
    return advice.option(restart + ", then:", suggest(Kind.REDRIVE));
  }

  private Advice misrouted(String name, String error) {
    Advice advice =
        new Advice(
            name
                + " was sent under this message group, but belongs to another: "
                + sentence(error)
                + heldMessages());
    return QueueGroup.matches(key.name())
        ? advice.option(
            "Restart the workers with a --group-key that gives the group which the handler"
                + " expects. They then process the held messages.")
        : advice.option("Send it again under its own group, then:", detail.onHead(Kind.SKIP_HEAD));
  }

  private Advice conflict(String name, String error) {
    String situation = name + " conflicts with an earlier message: " + sentence(error);
    boolean isNumberUsed =
        detail
            .head()
            .flatMap(HeldSummary::sequence)
            .filter(number -> number <= group.lastSequence())
            .isPresent();
    // Held messages can also conflict with each other, but none can replace a settled one.
    if (detail.hasOtherContent() && detail.contradicted().isEmpty() && !isNumberUsed) {
      return new Advice(situation + "Neither of them was applied. " + heldMessages())
          .option("To continue with the new content:", detail.onHead(Kind.ACCEPT_HEAD))
          .option("Or, to keep the old content:", detail.onHead(Kind.SKIP_HEAD));
    }
    String applied =
        detail.contradicted().filter(earlier -> earlier.fate() == Fate.APPLIED).isPresent()
            ? "The earlier message was applied, and this one was not. "
            : "";
    Advice advice =
        withSharedKey(
            new Advice(situation + applied + "Nothing was overwritten. " + heldMessages())
                .option(
                    "If the sender's database was restored, its outbox can repeat an id or a number"
                        + " with other content. Then follow ops/README.md#a-sender-was-restored."));
    if ((isNumberUsed || detail.contradicted().isPresent()) && !detail.contradictsOwnKey()) {
      addSecondSender(advice);
    }
    if (isNumberUsed) {
      advice.option(
          "If the group's numbers have started again, to apply the held messages:",
          suggest(Kind.RESTART));
    }
    return advice.option(
        "Find out which one is right. If the old one is wrong, send the correction as a new"
            + " message. Skipping drops an event: it becomes a dead letter, and is not applied."
            + " To continue without this one:",
        detail.onHead(Kind.SKIP_HEAD));
  }

  private void addSecondSender(Advice advice) {
    advice.option(
        "Two different events with one number can come from a second sender: the outbox of each"
            + " database counts a group from 1. If so, skipping or replacing drops an event. Restart the"
            + " workers with --sequence-rule none instead, then:",
        suggest(Kind.REDRIVE));
  }

  private Advice withSharedKey(Advice advice) {
    return detail.sharesKeyWithSettled()
        ? advice.option(
            "If they are different events, --dedup-key is not unique for each event, and skipping alone loses this one."
                + " Follow \"The dedup key is not unique\" in ops/README.md instead of the next step.")
        : advice;
  }

  private Advice withOtherContent(Advice advice) {
    if (detail.sharesNumberWithHeld()) {
      addSecondSender(advice);
    }
    return detail.hasOtherContent()
        ? advice.option(
            "Or, to continue with the message that arrived later in its place:",
            detail.onHead(Kind.ACCEPT_HEAD))
        : advice;
  }

  private Advice withRevert(Advice advice) {
    return detail.originalPayload().isPresent()
        ? advice.option("Or, to restore its original payload:", detail.onHead(Kind.REVERT_HEAD))
        : advice;
  }

  private NextStep suggest(Kind kind) {
    return NextStep.of(kind, key);
  }

  private String heldMessages() {
    String held =
        group.heldCount() == 1 ? "1 message is held" : group.heldCount() + " messages are held";
    return detail.deferred() == 0
        ? held + "."
        : held + ", followed by " + CountText.of(detail.deferred(), "deferred message") + ".";
  }

  private String pauseReason() {
    return detail.actions().stream()
        .filter(action -> action.action().equals(Action.PAUSE.label()))
        .findFirst()
        .map(action -> ", because: " + action.reason())
        .orElse("");
  }

  /**
   * Returns a sentence that must end the situation: the console may hide all after an HTTP status.
   */
  private static String lastError(String introduction, Optional<String> error) {
    return error.map(text -> " " + introduction + ": " + newestAndOriginal(text)).orElse("");
  }

  private static String newestAndOriginal(String recorded) {
    String newest = ErrorText.brief(recorded);
    return ErrorText.hasLaterError(recorded)
        ? sentence(newest)
            + "It was given up for: "
            + ErrorText.brief(ErrorText.withoutLaterError(recorded))
        : newest;
  }

  private static String sentence(String error) {
    return error.endsWith(".") ? error + " " : error + ". ";
  }
}
