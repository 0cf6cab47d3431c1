package dev.lanekeeper.worker.console;

import dev.lanekeeper.engine.internal.operate.AcceptHeadAction;
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.ReplaceHeadAction;
import dev.lanekeeper.engine.internal.operate.RevertHeadAction;
import dev.lanekeeper.engine.internal.operate.SkipHeadAction;
import dev.lanekeeper.engine.internal.operate.StateAction;
import dev.lanekeeper.worker.operate.CommandHints;
import java.util.Map;
import org.jdbi.v3.core.Jdbi;

/** Handles the forms that change one message group. Thread-safe. */
final class GroupChanges {
  private final GroupOperations groups;

  GroupChanges(Jdbi jdbi, CommandHints commands) {
    this.groups = new GroupOperations(jdbi, commands);
  }

  Map<String, FormHandlers.Change> byRoute() {
    return Map.of(
        "pause-group",
        this::pause,
        "resume-group",
        this::resume,
        "reopen-group",
        this::reopen,
        "skip-head",
        this::skipHead,
        "replace-head",
        this::replaceHead,
        "revert-head",
        this::revertHead,
        "accept-head",
        this::acceptHead);
  }

  private String pause(Form form) {
    groups.execute(form.group(), StateAction.PAUSE, form.operatorWithReason());
    return form.group().name() + " is paused. New messages are held.";
  }

  private String resume(Form form) {
    String state = groups.execute(form.group(), StateAction.RESUME, form.operator());
    return form.group().name() + StateAction.describeResume(state) + ".";
  }

  private String skipHead(Form form) {
    String skipped =
        groups.execute(form.group(), new SkipHeadAction(head(form)), form.operatorWithReason());
    return form.group().name() + ": " + skipped + ".";
  }

  private String replaceHead(Form form) {
    EditedPayload edited = new EditedPayload(form.required("body"));
    groups.execute(
        form.group(),
        new ReplaceHeadAction(head(form), edited::replacing),
        form.operatorWithReason());
    return "The first message of " + form.group().name() + " is corrected. Redrive the group now.";
  }

  private String revertHead(Form form) {
    groups.execute(form.group(), new RevertHeadAction(head(form)), form.operatorWithReason());
    return "The first message of " + form.group().name() + " has its original payload again.";
  }

  private String acceptHead(Form form) {
    AcceptHeadAction.Result result =
        groups.execute(
            form.group(), new AcceptHeadAction(head(form), true), form.operatorWithReason());
    return result.conflicts() == 0
        ? form.group().name() + " continues with its latest content."
        : form.group().name()
            + " has its latest content. It stays parked, because other messages conflict.";
  }

  private String reopen(Form form) {
    groups.execute(form.group(), StateAction.REOPEN, form.operator());
    return form.group().name() + " is open again.";
  }

  private static ExpectedHead head(Form form) {
    return ExpectedHead.shown(form.required("head"));
  }
}
