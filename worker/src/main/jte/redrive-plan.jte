@import dev.lanekeeper.common.output.CountText
@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.RedrivePlan
@import dev.lanekeeper.worker.console.Text
@import dev.lanekeeper.worker.console.ConsoleUser
@import dev.lanekeeper.core.store.blocked.BlockedGroup
@import dev.lanekeeper.engine.internal.operate.BulkSelection
@import java.util.List
@import java.util.Map
@param PageLayout layout
@param RedrivePlan plan
!{ConsoleUser user = layout.user();}
!{String groups = CountText.of(plan.groups().size(), "group");}
@template.layout(layout = layout, content = @`
  <p class="path"><a href="groups">Groups</a> / Redrive</p>
  <h1>Redrive ${groups}</h1>
  <p class="lead">${CountText.of(plan.messages(), "held message")} will be processed in order. A group stops at its first failure and stays parked. This redrive takes only the groups in this list, and leaves one alone if it changes before its turn.</p>
  @for(String note : plan.others().notes())
    <p class="elsewhere" role="note">${note}</p>
  @endfor
  @for(BulkSelection.Risk risk : BulkSelection.Risk.values())
    !{List<BlockedGroup> leftOut = plan.selection().leftOutFor(risk);}
    @if(!leftOut.isEmpty())
      <h2>Left out <span class="number">${Text.number(leftOut.size())}</span></h2>
      <p>In these groups, ${risk.description()}. Resolve each on its own page:
        @for(BlockedGroup group : leftOut.stream().limit(100).toList())
          <a class="name" href="${Links.group(group.key())}">${group.key().name()}</a>
        @endfor
      </p>
      @if(leftOut.size() > 100)<p class="more">The first 100 are shown.</p>@endif
    @endif
  @endfor
  @if(user.mayChange() && !plan.groups().isEmpty())
    <form class="card plan" method="post" action="start-redrive" hx-disabled-elt="find button">
      <input type="hidden" name="page" value="${user.page()}">
      <input type="hidden" name="id" value="${plan.id()}">
      @if(plan.groups().size() > 1)
        <label>Groups to try first
          <input name="canaries" value="${user.formError("start-redrive").isEmpty() ? "1" : user.submittedValue("start-redrive", "canaries")}" inputmode="numeric" size="6" autocomplete="off">
          <small>The others follow only if all of these succeed.</small></label>
      @endif
      <label>Messages per second
        <input name="rate" value="${user.submittedValue("start-redrive", "rate")}" placeholder="no limit" inputmode="decimal" size="6" autocomplete="off">
        <small>A limit protects services that the messages need.</small></label>
      <label class="wide">Reason (optional)
        <input name="reason" value="${user.submittedValue("start-redrive", "reason")}" maxlength="1000" autocomplete="off"></label>
      <button>Redrive ${groups}</button>
    </form>
  @endif
  <h2>Errors</h2>
  <table>
    <thead><tr><th scope="col" class="right">Groups</th><th scope="col">Error</th></tr></thead>
    <tbody>
    @for(Map.Entry<String, Long> error : plan.errors().entrySet().stream().limit(20).toList())
      <tr>
        <td data-label="Groups" class="right big">${Text.number(error.getValue())}</td>
        <td data-label="Error">${error.getKey().isEmpty() ? "no error" : error.getKey()}</td>
      </tr>
    @endfor
    </tbody>
  </table>
  @if(plan.errors().size() > 20)<p class="more">The 20 most frequent of ${Text.number(plan.errors().size())} errors are shown.</p>@endif
  <h2>Groups <span class="number">${Text.number(plan.groups().size())}</span></h2>
  <table class="rows">
    <thead><tr><th scope="col">Group</th><th scope="col">Since</th><th scope="col" class="right">Held</th><th scope="col">Error</th></tr></thead>
    <tbody>
    @for(BlockedGroup group : plan.groups().stream().limit(100).toList())
      <tr>
        <td data-label="Group"><a class="open name" href="${Links.group(group.key())}">${group.key().name()}</a> <small>${group.key().topic()}</small></td>
        <td data-label="Since">${layout.age(group.changedAt())}</td>
        <td data-label="Held" class="right">${Text.number(group.heldCount())}</td>
        <td data-label="Error" class="error">${group.error().orElse("")}</td>
      </tr>
    @endfor
    </tbody>
  </table>
  @if(plan.groups().size() > 100)<p class="more">The first 100 are shown.</p>@endif
`)
