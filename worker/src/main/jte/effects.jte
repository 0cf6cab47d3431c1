@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.Text
@import dev.lanekeeper.core.store.effect.EffectRow
@import java.util.List
@param PageLayout layout
@param List<EffectRow> effects
@param boolean isCut
@template.layout(layout = layout, isLive = true, content = @`
  <h1>Effects</h1>
  <p class="lead">Calls to other services that have not ended, or have an unknown result.</p>
  @if(effects.isEmpty())
    <p class="empty">The result of every call is known.</p>
  @else
    <table class="rows">
      <thead><tr><th scope="col">Message</th><th scope="col">Group</th><th scope="col">State</th><th scope="col">Since</th><th scope="col">Called by</th></tr></thead>
      <tbody>
      @for(EffectRow effect : effects)
        <tr>
          <td data-label="Message"><a class="open name" href="${Links.effect(effect)}">${Text.id(effect.key().dedupKey())}</a></td>
          <td data-label="Group"><a class="name" href="${Links.group(effect.group())}">${effect.group().name()}</a></td>
          <td data-label="State">@template.state(label = Text.humanize(effect.state().label()))</td>
          <td data-label="Since"><time datetime="${Text.isoTime(effect.changedAt())}" title="${Text.time(effect.changedAt())} UTC">${layout.age(effect.changedAt())}</time></td>
          <td data-label="Called by">${effect.owner()}</td>
        </tr>
      @endfor
      </tbody>
    </table>
    @if(isCut)<p class="more">The oldest ${effects.size()} are shown.</p>@endif
  @endif
`)
