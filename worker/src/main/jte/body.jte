@import dev.lanekeeper.worker.console.PayloadText
@import java.util.Optional
@param Optional<PayloadText> body
@if(body.isEmpty())
  <p class="empty">Payloads are hidden here.</p>
@else
  <pre class="body" tabindex="0" aria-label="Payload">${body.get().text()}</pre>
  @if(!body.get().isComplete())<p><small>Only the beginning is shown.</small></p>@endif
@endif
