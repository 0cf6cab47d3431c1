@import dev.lanekeeper.engine.internal.operate.NextStep
@import dev.lanekeeper.worker.operate.CommandHints
@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.PayloadText
@import dev.lanekeeper.worker.console.Text
@import dev.lanekeeper.worker.operate.Advice
@import dev.lanekeeper.worker.operate.GroupReport
@import dev.lanekeeper.worker.store.HeldSummary
@import dev.lanekeeper.worker.operate.HistoryReport
@import dev.lanekeeper.worker.store.Timeline
@import dev.lanekeeper.core.store.held.HeldMessage
@import java.util.List
@import java.util.Optional
@param PageLayout layout
@param CommandHints commands
@param GroupReport.Detail detail
@param Advice advice
@param List<NextStep> others
@param Optional<HeldMessage> head
@param Optional<PayloadText> body
@param HistoryReport.History history
@template.layout(layout = layout, isLive = true, content = @`
  <p class="path"><a href="groups">Groups</a> / ${detail.group().key().topic()}</p>
  <h1><span class="name">${detail.group().key().name()}</span> @template.state(label = detail.group().state().label())</h1>
  <section class="card why" aria-label="What to do">
    <p>${layout.error(advice.situation())}</p>
    @for(Advice.Remedy remedy : advice.remedies())
      <p>${remedy.purpose()}</p>
      <div class="changes">
        @for(NextStep step : remedy.steps())
          @template.group-step(layout = layout, detail = detail, body = body, commands = commands, step = step)
        @endfor
      </div>
    @endfor
    @if(layout.user().mayChange() && !others.isEmpty())
      <p>Other actions:</p>
      <div class="changes">
        @for(NextStep step : others)
          @template.group-step(layout = layout, detail = detail, body = body, commands = commands, step = step)
        @endfor
      </div>
    @endif
  </section>
  @if(head.isPresent())
    <section>
      <h2>First message</h2>
      <dl class="facts">
        <div><dt>ID</dt><dd class="name">${Text.id(head.get().dedupKey())}</dd></div>
        @if(head.get().sequence().isPresent())<div><dt>Sequence</dt><dd>${head.get().sequence().getAsLong()}</dd></div>@endif
        <div><dt>Attempts</dt><dd>${head.get().attempts()}</dd></div>
        <div><dt>Sent</dt><dd>${Text.time(head.get().raw().bornAt())} UTC</dd></div>
      </dl>
      @if(head.get().lastError().isPresent())
        <pre class="error" tabindex="0" aria-label="Error">${layout.error(head.get().lastError().get())}</pre>
      @endif
      @template.body(body = body)
      @if(body.isPresent() && detail.originalPayload().isPresent())
        <h2>Difference from the original</h2>
        @template.difference(original = layout.payload(detail.originalPayload().get()).orElseThrow(), corrected = body.get())
      @endif
    </section>
  @endif
  @if(!detail.held().isEmpty())
    <section>
      <h2>Held messages <span class="number">${Text.number(detail.group().heldCount())}</span></h2>
      <table>
        <thead><tr><th scope="col" class="right">Sequence</th><th scope="col">ID</th><th scope="col">Why</th><th scope="col" class="right">Attempts</th><th scope="col">Held for</th><th scope="col">Error</th></tr></thead>
        <tbody>
        @for(HeldSummary held : detail.heldFirst().stream().limit(100).toList())
          <tr>
            <td data-label="Sequence" class="right">${held.sequence().map(String::valueOf).orElse("–")}</td>
            <td data-label="ID" class="name"><a href="${Links.message(held.dedupKey())}">${Text.id(held.dedupKey())}</a></td>
            <td data-label="Why">${switch (held.status()) { case "held" -> Text.reason(held.reason()); case "dead" -> "dead letter"; case "discarded" -> "discarded"; default -> "replaced"; }}</td>
            <td data-label="Attempts" class="right">${held.attempts()}</td>
            <td data-label="Held for">${layout.age(held.heldAt())}</td>
            <td data-label="Error" class="error">${layout.brief(held.lastError())}</td>
          </tr>
        @endfor
        </tbody>
      </table>
      @if(detail.held().size() > 100)<p class="more">The first 100 are shown.</p>@endif
    </section>
  @endif
  <section>
    <h2>History</h2>
    <p><a href="${Links.find(detail.group().key().name())}">Show its messages</a></p>
    <ol class="history" reversed>
      @for(Timeline.Entry entry : history.entries().reversed())
        <li><time datetime="${Text.isoTime(entry.firstAt())}">${Text.time(entry.firstAt())}</time>
          <div><strong>${Text.humanize(entry.event())}</strong>@if(entry.times() > 1) ${entry.times()} times@endif
          @if(entry.sequence().isPresent()) sequence ${entry.sequence().getAsLong()}@endif
          @if(entry.id().isPresent()) <a class="name" href="${Links.message(entry.id().get())}">${Text.id(entry.id().get())}</a>@endif
            @if(!entry.author().isEmpty()) by ${entry.author()}@endif
          @if(entry.detail().contains("\n"))
              <details><summary>${layout.brief(Optional.of(entry.detail()))}</summary><pre class="error">${layout.error(entry.detail())}</pre></details>
            @elseif(!entry.detail().isEmpty())<small>${layout.brief(Optional.of(entry.detail()))}</small>@endif</div></li>
      @endfor
    </ol>
    @if(history.isCut())<p class="more">The last ${history.entries().size()} events are shown.</p>@endif
    @for(String expiry : history.expired())<p class="more">Not complete: ${expiry}.</p>@endfor
  </section>
`)
