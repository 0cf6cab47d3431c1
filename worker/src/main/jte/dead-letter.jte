@import dev.lanekeeper.worker.console.PayloadText
@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.Text
@import dev.lanekeeper.engine.internal.operate.DeadLetters
@import java.util.Map
@import java.util.Optional
@import java.util.TreeMap
@param PageLayout layout
@param DeadLetters.DeadLetter letter
@param Optional<PayloadText> body
@param String replay
@param String discard
@template.layout(layout = layout, content = @`
  <p class="path"><a href="dead-letters">Dead letters</a> / <a href="${Links.group(letter.key())}">${letter.key().name()}</a></p>
  <h1 class="name">${letter.name()}</h1>
  <section class="card why" aria-label="What to do">
    @if(letter.isReplaced())
      <p>A corrected message took its place, so it must not be applied.</p>
    @elseif(letter.discarded().isPresent())
      <p>${letter.discarded().get().author()} discarded it at ${Text.time(letter.discarded().get().doneAt())} UTC: ${letter.discarded().get().reason()}</p>
    @else
      <p>It was not applied: ${Text.reason(letter.message().reason().label())}. To apply it now, after later messages of its group:</p>
      @if(layout.user().mayChange())
        <div class="changes">
          @template.change(layout = layout, route = "replay-dead-letter", about = Links.hiddenFields(letter), label = "Replay", button = "Replay it now", content = @`<input type="hidden" name="next" value="dead-letters">`)
        </div>
        <p>If it does not need to be applied:</p>
        <div class="changes">
          @template.change(layout = layout, route = "discard-dead-letter", about = Links.hiddenFields(letter), label = "Discard", button = "Discard it")
        </div>
      @else
        <pre class="command" tabindex="0" aria-label="Command">${replay}</pre>
        <p>If it does not need to be applied:</p>
        <pre class="command" tabindex="0" aria-label="Command">${discard}</pre>
      @endif
    @endif
  </section>
  <dl class="facts">
    <div><dt>ID</dt><dd class="name">${Text.id(letter.dedupKey())}</dd></div>
    <div><dt>Attempts</dt><dd>${letter.message().attempts()}</dd></div>
    <div><dt>Sent</dt><dd>${Text.time(letter.message().raw().bornAt())} UTC</dd></div>
  </dl>
  @if(letter.message().lastError().isPresent())
    <pre class="error" tabindex="0" aria-label="Error">${layout.error(letter.message().lastError().get())}</pre>
  @endif
  <h2>Payload</h2>
  @template.body(body = body)
  <h2>Properties</h2>
  <dl class="facts">
    @for(Map.Entry<String, String> property : new TreeMap<>(letter.message().raw().properties()).entrySet())
      <div><dt>${property.getKey()}</dt><dd class="name">${property.getValue()}</dd></div>
    @endfor
  </dl>
`)
