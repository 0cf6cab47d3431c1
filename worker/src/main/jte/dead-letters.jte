@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.Text
@import dev.lanekeeper.engine.internal.store.DeadLetterSummary
@import java.util.List
@param PageLayout layout
@param List<DeadLetterSummary> letters
@param boolean isCut
@template.layout(layout = layout, isLive = true, content = @`
  <h1>Dead letters</h1>
  <p class="lead">These messages were not applied, and their groups continued without them.</p>
  @if(letters.isEmpty())
    <p class="empty">There are no dead letters.</p>
  @else
    <table class="rows">
      <thead><tr><th scope="col">Name</th><th scope="col">Why</th><th scope="col" class="right">Attempts</th><th scope="col">Held for</th><th scope="col">Error</th></tr></thead>
      <tbody>
      @for(DeadLetterSummary letter : letters)
        <tr>
          <td data-label="Name"><a class="open name" href="${Links.deadLetter(letter.group(), letter.position())}">${letter.name()}</a> <small>${letter.group().topic()}</small></td>
          <td data-label="Why">${Text.reason(letter.reason())}</td>
          <td data-label="Attempts" class="right">${letter.attempts()}</td>
          <td data-label="Held for"><time datetime="${Text.isoTime(letter.heldAt())}" title="${Text.time(letter.heldAt())} UTC">${layout.age(letter.heldAt())}</time></td>
          <td data-label="Error" class="error">${layout.brief(letter.lastError())}</td>
        </tr>
      @endfor
      </tbody>
    </table>
    @if(isCut)<p class="more">The newest ${letters.size()} are shown.</p>@endif
  @endif
`)
