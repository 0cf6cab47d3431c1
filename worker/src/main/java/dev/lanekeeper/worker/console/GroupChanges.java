package dev.lanekeeper.worker.console;

import dev.lanekeeper.engine.internal.operate.CommandHints;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.worker.operate.ConditionalHeadChanges;
import dev.lanekeeper.worker.operate.ConflictResolution;
import java.util.Map;
import org.jdbi.v3.core.Jdbi;

/** Handles the forms that change one message group. Thread-safe. */
final class GroupChanges {
  private final GroupOperations groups;
  private final ConditionalHeadChanges heads;
  private final ConflictResolution conflicts;

  GroupChanges(Jdbi jdbi, CommandHints commands) {
    this.groups = new GroupOperations(jdbi, commands);
    this.heads = new ConditionalHeadChanges(jdbi, commands);
    this.conflicts = new ConflictResolution(jdbi, commands);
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
    groups.pause(form.group(), form.operatorWithReason());
    return form.group().name() + " is paused. New messages are held.";
  }

  private String resume(Form form) {
    groups.resume(form.group(), form.operator());
    return form.group().name() + " continues. The workers process its held messages in order.";
  }

  private String skipHead(Form form) {
    String skipped = heads.skip(form.group(), form.required("head"), form.operatorWithReason());
    return form.group().name() + ": " + skipped + ".";
  }

  private String replaceHead(Form form) {
    heads.correct(
        form.group(), form.required("head"), form.required("body"), form.operatorWithReason());
    return "The first message of " + form.group().name() + " is corrected. Redrive the group now.";
  }

  private String revertHead(Form form) {
    heads.revert(form.group(), form.required("head"), form.operatorWithReason());
    return "The first message of " + form.group().name() + " has its original payload again.";
  }

  private String acceptHead(Form form) {
    ConflictResolution.Result result =
        conflicts.accept(form.group(), true, form.operatorWithReason());
    return result.conflicts() == 0
        ? form.group().name() + " continues with its latest content."
        : form.group().name()
            + " has its latest content. It stays parked, because other messages conflict.";
  }

  private String reopen(Form form) {
    groups.reopen(form.group(), form.operator());
    return form.group().name() + " is open again.";
  }
}
