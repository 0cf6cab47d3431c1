@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.Text
@import dev.lanekeeper.engine.internal.operate.BlockedGroups
@import dev.lanekeeper.core.store.group.GroupState
@import java.util.List
@param PageLayout layout
@param List<BlockedGroups.Cause> causes
<table class="rows">
  <thead><tr><th scope="col" class="right">Groups</th><th scope="col">Error</th><th scope="col">Oldest groups</th><th scope="col">State</th><th scope="col">Waiting for</th>@if(layout.user().mayChange())<th scope="col"><span class="unseen">Action</span></th>@endif</tr></thead>
  <tbody>
  @for(BlockedGroups.Cause cause : causes)
    <tr>
      <td class="right big" data-label="Groups">${Text.number(cause.groups())}</td>
      <td data-label="Error"><a class="open" href="${Links.groupSearch(cause.state().label(), cause.reason(), cause.error())}">${cause.error().isEmpty() ? Text.reason(cause.reason()) : cause.error()}</a>
        @if(!cause.error().isEmpty())<small>${Text.reason(cause.reason())}</small>@endif</td>
      <td data-label="Oldest groups"><div class="examples">
        @for(BlockedGroups.Cause.Example example : cause.examples())
          <a class="name" href="${Links.group(example.key())}">${example.key().name()}</a>
        @endfor
        @if(cause.groups() > cause.examples().size())<span class="more">and ${Text.number(cause.groups() - cause.examples().size())} more</span>@endif
      </div></td>
      <td data-label="State">@template.state(label = cause.state().label())</td>
      <td data-label="Waiting for"><time datetime="${Text.isoTime(cause.oldest())}" title="${Text.time(cause.oldest())} UTC">${layout.age(cause.oldest())}</time></td>
      @if(layout.user().mayChange())
        <td class="right act">
          @if(cause.state() == GroupState.PARKED && cause.isSingleError())
            <form method="post" action="select-redrive">
              <input type="hidden" name="page" value="${layout.user().page()}">
              <input type="hidden" name="topic" value="${cause.topic()}">
              <input type="hidden" name="why" value="${cause.reason()}">
              <input type="hidden" name="error" value="${cause.error()}">
              <button name="of" value="cause" class="second" data-key="r">Redrive</button>
            </form>
          @endif
        </td>
      @endif
    </tr>
  @endfor
  </tbody>
</table>
