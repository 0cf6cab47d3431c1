@import dev.lanekeeper.engine.internal.operate.NextStep
@import dev.lanekeeper.worker.operate.CommandHints
@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.PayloadText
@import dev.lanekeeper.worker.console.Text
@import dev.lanekeeper.worker.operate.Advice
@import dev.lanekeeper.core.store.effect.EffectRow
@import dev.lanekeeper.core.store.held.HeldMessage
@import java.util.Map
@import java.util.Optional
@param PageLayout layout
@param CommandHints commands
@param EffectRow effect
@param Advice advice
@param boolean mayCallAgain
@param Optional<HeldMessage> message
@param Optional<PayloadText> body
!{boolean isOpen = layout.user().mayChange() && !advice.remedies().isEmpty();}
@template.layout(layout = layout, isLive = true, content = @`
  <p class="path"><a href="effects">Effects</a> / <a href="${Links.group(effect.group())}">${effect.group().name()}</a></p>
  <h1>Effect of <span class="name">${Text.id(effect.key().dedupKey())}</span> @template.state(label = Text.humanize(effect.state().label()))</h1>
  <section class="card why" aria-label="What to do">
    <p>${layout.error(advice.situation())}</p>
    @if(isOpen)
      @if(mayCallAgain)
        <p>The workers' policy allows another call with the same idempotency key. Fix the cause, then <a href="${Links.group(effect.group())}">redrive the group</a>. You can also record the result yourself.</p>
      @endif
      <p>Ask the service that was called. It knows the call by its idempotency key. Then:</p>
      <div class="changes">
        @template.change(layout = layout, route = "resolve-effect", about = Map.of("key", effect.idempotencyKey()), label = "Record the result", button = "Record it", content = @`
          <fieldset>
            <legend>Did the call happen?</legend>
            <label><input type="radio" name="happened" value="yes" required> Yes. It is not repeated.</label>
            <label><input type="radio" name="happened" value="no"> No. It is made again.</label>
          </fieldset>
          <label>What it returned (optional) <input name="result" value="${layout.user().submittedValue("resolve-effect", "result")}" autocomplete="off"></label>
        `)
      </div>
    @else
      @for(Advice.Remedy remedy : advice.remedies())
        <p>${remedy.purpose()}</p>
        @for(NextStep step : remedy.steps())
          <pre class="command" tabindex="0" aria-label="Command">${commands.render(step)}</pre>
        @endfor
      @endfor
    @endif
  </section>
  <dl class="facts">
    <div><dt>Idempotency key</dt><dd class="name">${effect.idempotencyKey()}</dd></div>
    <div><dt>Called by</dt><dd>${effect.owner()}</dd></div>
    <div><dt>Last change</dt><dd>${Text.time(effect.changedAt())} UTC</dd></div>
    @if(effect.result().isPresent())<div><dt>Result</dt><dd>${layout.result(effect.result().get())}</dd></div>@endif
  </dl>
  @if(message.isPresent())
    <h2>Message</h2>
    @if(message.get().lastError().isPresent())
      <pre class="error" tabindex="0" aria-label="Error">${layout.error(message.get().lastError().get())}</pre>
    @endif
    @template.body(body = body)
  @endif
`)
