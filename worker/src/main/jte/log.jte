@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.Text
@import dev.lanekeeper.worker.store.ReportQueries
@import java.util.List
@param PageLayout layout
@param List<ReportQueries.LoggedAction> actions
@param String older
@template.layout(layout = layout, isLive = true, content = @`
  <h1>Log of actions</h1>
  @if(actions.isEmpty())
    <p class="empty">No operator has changed anything.</p>
  @else
    <table class="rows">
      <thead><tr><th scope="col">Time (UTC)</th><th scope="col">Who</th><th scope="col">Action</th><th scope="col">Group</th><th scope="col" class="right">Messages</th><th scope="col">Reason</th></tr></thead>
      <tbody>
      @for(ReportQueries.LoggedAction action : actions)
        <tr>
          <td data-label="Time (UTC)">${Text.time(action.entry().doneAt())}</td>
          <td data-label="Who">${action.entry().author()}</td>
          <td data-label="Action">${Text.humanize(action.entry().action())}</td>
          <td data-label="Group">@if(action.appliesToConsumerGroup())<em>all workers</em>@else<a class="open name" href="${Links.group(action.group())}">${action.group().name()}</a>@endif</td>
          <td data-label="Messages" class="right">${action.entry().messages()}</td>
          <td data-label="Reason">${action.entry().reason()}</td>
        </tr>
      @endfor
      </tbody>
    </table>
    @if(!older.isEmpty())<p class="more"><a href="${older}">Older actions</a></p>@endif
  @endif
`)
