@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.GroupQuery
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.Text
@import dev.lanekeeper.core.store.blocked.BlockedGroup
@import dev.lanekeeper.core.store.group.GroupState
@import dev.lanekeeper.core.store.held.Reason
@import java.time.Instant
@import java.util.List
@import java.util.Optional
@param PageLayout layout
@param GroupQuery query
@param List<BlockedGroup> groups = List.of()
@param boolean isCut = false
@param boolean omitsLongerErrors = false
@param Optional<Instant> searched = Optional.empty()
@param String problem = ""
@template.layout(layout = layout, isLive = problem.isEmpty(), content = @`
  <h1>Groups</h1>
  <form class="filters" action="groups">
    <label>Name begins with <input type="search" name="name" value="${query.name()}" autocomplete="off" spellcheck="false"></label>
    <label>State
      <select name="state">
        <option value="">${query.name().isEmpty() ? "all that do not move" : "all"}</option>
        @for(GroupState state : GroupState.values())
          <option value="${state.label()}" selected="${state.label().equals(query.state())}">${state.label()}</option>
        @endfor
      </select>
    </label>
    <label>Reason
      <select name="reason">
        <option value="">all</option>
        @for(Reason reason : Text.reasons())
          <option value="${reason.label()}" selected="${reason.label().equals(query.reason())}">${Text.reason(reason.label())}</option>
        @endfor
      </select>
    </label>
    <label class="wide">Error contains <input type="search" name="error" value="${query.error()}" autocomplete="off" spellcheck="false"></label>
    <label>Longer than <input type="text" name="age" value="${query.age()}" placeholder="10m" size="5"></label>
    <button>Filter</button>
    @if(!query.isEmpty())<a href="groups">Clear</a>@endif
  </form>
  @if(omitsLongerErrors)
    <p class="elsewhere" role="note">Only groups with exactly this error are shown and redriven, not those with a longer one. To find those too, shorten the text, or see <a href="failures">all errors</a>.</p>
  @endif
  @if(!problem.isEmpty())
    <p class="problem" role="alert">${problem}</p>
  @elseif(groups.isEmpty() && searched.isPresent())
    <%-- No group has matched so far, so the search continues automatically. --%>
    <p class="empty" role="status">No group matches that stopped before ${Text.time(searched.get())} UTC. <a href="${query.after(searched.get())}" hx-get="${query.after(searched.get())}" hx-trigger="load, click" hx-target="#live" hx-select="#live" hx-swap="outerHTML" hx-replace-url="true">Search the later ones</a></p>
  @elseif(groups.isEmpty())
    <p class="empty">${query.isEmpty() ? "Every group moves." : "No group matches."}</p>
  @else
    @if(layout.user().mayChange() && (query.state().isEmpty() || query.state().equals("parked")))
      <form class="selection" id="selection" method="post" action="select-redrive">
        <input type="hidden" name="page" value="${layout.user().page()}">
        <input type="hidden" name="name" value="${query.name()}">
        <input type="hidden" name="reason" value="${query.reason()}">
        <input type="hidden" name="error" value="${query.error()}">
        <input type="hidden" name="age" value="${query.age()}">
        <button name="of" value="selected" class="second" data-key="r">Redrive selected</button>
        <button name="of" value="all" class="second">Redrive all parked groups${query.isEmpty() ? "" : " that match"}</button>
      </form>
    @endif
    <table class="rows">
      <thead><tr>@if(layout.user().mayChange())<th scope="col" class="pick"><span class="unseen">Selected</span></th>@endif<th scope="col">Group</th><th scope="col">State</th><th scope="col">Since</th><th scope="col" class="right">Held</th><th scope="col">Error</th></tr></thead>
      <tbody>
      @for(BlockedGroup group : groups)
        <tr>
          @if(layout.user().mayChange())
            <td class="pick">@if(group.state() == GroupState.PARKED)<input type="checkbox" name="group" form="selection" value="${group.key().topic()}/${group.key().name()}" aria-label="Select ${group.key().name()}">@endif</td>
          @endif
          <td data-label="Group"><a class="open name" href="${Links.group(group.key())}">${group.key().name()}</a> <small>${group.key().topic()}</small></td>
          <td data-label="State">@template.state(label = group.state().label())</td>
          <td data-label="Since"><time datetime="${Text.isoTime(group.changedAt())}" title="${Text.time(group.changedAt())} UTC">${layout.age(group.changedAt())}</time></td>
          <td data-label="Held" class="right">${Text.number(group.heldCount())}</td>
          <td data-label="Error" class="error">${group.isCorrected() ? "corrected, and not processed since" : layout.brief(group.error())}
            @if(group.reason().isPresent())<small>${Text.reason(group.reason().get())}</small>@endif</td>
        </tr>
      @endfor
      </tbody>
    </table>
    @if(searched.isPresent() && !isCut)
      <p class="more">Groups that stopped after ${Text.time(searched.get())} UTC were not searched. <a href="${query.after(searched.get())}">Search them</a></p>
    @endif
    @if(isCut)
      <p class="more">The first ${groups.size()} are shown. @if(!query.showsMore())<a href="${query.more()}">Show up to 1000</a>@else Use the filters to see others.@endif</p>
    @endif
  @endif
`)
