@import dev.lanekeeper.engine.internal.operate.NextStep
@import dev.lanekeeper.engine.internal.operate.NextStep.Kind
@import dev.lanekeeper.worker.operate.CommandHints
@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.PayloadText
@import dev.lanekeeper.worker.console.ConsoleUser
@import dev.lanekeeper.worker.operate.GroupReport
@import gg.jte.Content
@import java.util.Map
@import java.util.Optional
@param PageLayout layout
@param CommandHints commands
@param GroupReport.Detail detail
@param Optional<PayloadText> body
@param NextStep step
<%-- Shows a command, or the equivalent form if the user may make changes. --%>
!{ConsoleUser user = layout.user();}
!{Map<String, String> group = Links.hiddenFields(detail.group().key());}
!{Map<String, String> head = Links.hiddenFields(detail.group().key(), detail.firstMessage());}
!{Content command = @`<pre class="command" tabindex="0" aria-label="Command">${commands.render(step)}</pre>`;}
@if(!user.mayChange())
  ${command}
@elseif(step.kind() == Kind.REDRIVE)
  @template.change(layout = layout, route = "redrive-group", about = group, label = "Redrive", button = "Redrive the group", needsReason = false, key = "r")
@elseif(step.kind() == Kind.REVERT_HEAD)
  @template.change(layout = layout, route = "revert-head", about = head, label = "Revert the correction", button = "Restore the original")
@elseif(step.kind() == Kind.SKIP_HEAD && detail.group().missingSequence().isPresent())
  !{String label = "Continue without " + detail.gaps().first();}
  @template.change(layout = layout, route = "skip-head", about = head, label = label, button = label)
@elseif(step.kind() == Kind.SKIP_HEAD)
  @template.change(layout = layout, route = "skip-head", about = head, label = "Skip the first message", button = "Skip it")
@elseif(step.kind() == Kind.REPLACE_HEAD && body.filter(PayloadText::isEditable).isPresent())
  @template.change(layout = layout, route = "replace-head", about = head, label = "Correct the first message", button = "Save the payload", content = @`
    <label>Payload
<textarea name="body" rows="${Math.min(30, 2 + (int) body.get().text().lines().count())}" spellcheck="false" autocomplete="off">
${user.formError("replace-head").isEmpty() ? body.get().text() : user.submittedValue("replace-head", "body")}</textarea></label>
  `)
@elseif(step.kind() == Kind.ACCEPT_HEAD)
  @template.change(layout = layout, route = "accept-head", about = head, label = "Use the latest content", button = "Use it")
@elseif(step.kind() == Kind.LIST_EFFECTS && detail.firstMessage().isPresent())
  <a class="go" href="${Links.effect(detail.group().key(), detail.firstMessage().get())}">Open the effect</a>
@elseif(step.kind() == Kind.RESOLVE_EFFECT)
  <%-- Effects are resolved on the effect's page. --%>
@elseif(step.kind() == Kind.PAUSE)
  @template.change(layout = layout, route = "pause-group", about = group, label = "Pause", button = "Pause the group")
@elseif(step.kind() == Kind.RESUME)
  @template.change(layout = layout, route = "resume-group", about = group, label = "Resume", button = "Resume the group", needsReason = false)
@elseif(step.kind() == Kind.REOPEN)
  @template.change(layout = layout, route = "reopen-group", about = group, label = "Reopen", button = "Reopen the group", needsReason = false)
@else
  ${command}
@endif
