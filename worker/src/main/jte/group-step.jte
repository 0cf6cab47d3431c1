@import dev.lanekeeper.common.output.ShellCommand
@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.PayloadText
@import dev.lanekeeper.worker.console.ConsoleUser
@import dev.lanekeeper.worker.operate.GroupReport
@import java.util.Map
@import java.util.Optional
@param PageLayout layout
@param GroupReport.Detail detail
@param Optional<PayloadText> body
@param ShellCommand command
<%-- Shows a command, or the equivalent form if the user may make changes. --%>
!{ConsoleUser user = layout.user();}
!{Map<String, String> group = Links.hiddenFields(detail.group().key());}
!{Map<String, String> head = Links.hiddenFields(detail.group().key(), detail.firstMessage());}
!{String does = user.mayChange() ? command.words().get(0) : "";}
@if(does.endsWith("groups redrive"))
  @template.change(layout = layout, route = "redrive-group", about = group, label = "Redrive", button = "Redrive the group", needsReason = false, key = "r")
@elseif(does.endsWith("groups revert-head"))
  @template.change(layout = layout, route = "revert-head", about = head, label = "Revert the correction", button = "Restore the original")
@elseif(does.endsWith("groups skip-head") && detail.group().missingSequence().isPresent())
  !{String label = "Continue without " + detail.gaps().first();}
  @template.change(layout = layout, route = "skip-head", about = head, label = label, button = label)
@elseif(does.endsWith("groups skip-head"))
  @template.change(layout = layout, route = "skip-head", about = head, label = "Skip the first message", button = "Skip it")
@elseif(does.endsWith("groups replace-head") && body.filter(PayloadText::isEditable).isPresent())
  @template.change(layout = layout, route = "replace-head", about = head, label = "Correct the first message", button = "Save the payload", content = @`
    <label>Payload
<textarea name="body" rows="${Math.min(30, 2 + (int) body.get().text().lines().count())}" spellcheck="false" autocomplete="off">
${user.formError("replace-head").isEmpty() ? body.get().text() : user.submittedValue("replace-head", "body")}</textarea></label>
  `)
@elseif(does.endsWith("groups accept-head"))
  @template.change(layout = layout, route = "accept-head", about = group, label = "Use the latest content", button = "Use it")
@elseif(does.endsWith("effects list") && detail.firstMessage().isPresent())
  <a class="go" href="${Links.effect(detail.group().key(), detail.firstMessage().get())}">Open the effect</a>
@elseif(does.endsWith("effects resolve"))
  <%-- Effects are resolved on the effect's page. --%>
@elseif(does.endsWith("groups pause"))
  @template.change(layout = layout, route = "pause-group", about = group, label = "Pause", button = "Pause the group")
@elseif(does.endsWith("groups resume"))
  @template.change(layout = layout, route = "resume-group", about = group, label = "Resume", button = "Resume the group", needsReason = false)
@elseif(does.endsWith("groups reopen"))
  @template.change(layout = layout, route = "reopen-group", about = group, label = "Reopen", button = "Reopen the group", needsReason = false)
@else
  <pre class="command" tabindex="0" aria-label="Command">${command.toString()}</pre>
@endif
