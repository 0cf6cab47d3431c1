@import dev.lanekeeper.worker.console.PageLayout
@import dev.lanekeeper.worker.console.Links
@import dev.lanekeeper.worker.console.MessageView
@import dev.lanekeeper.worker.console.Text
@import dev.lanekeeper.worker.store.FoundMessage
@param PageLayout layout
@param MessageView view
!{FoundMessage message = view.message();}
!{String consumer = layout.links().consumer(message.group().consumerGroup());}
<section class="card copy">
  <h2><span class="name">${Text.id(message.dedupKey())}</span> @template.state(label = message.state())</h2>
  <dl class="facts">
    <div><dt>Group</dt><dd><a class="name" href="${consumer}${Links.group(message.group())}">${message.group().name()}</a></dd></div>
    <div><dt>Consumer group</dt><dd>${message.group().consumerGroup()}</dd></div>
    <div><dt>Topic</dt><dd>${message.group().topic()}</dd></div>
    @if(!message.type().isEmpty())<div><dt>Type</dt><dd>${message.type()}</dd></div>@endif
    @if(message.sequence().isPresent())<div><dt>Sequence</dt><dd>${message.sequence().getAsLong()}</dd></div>@endif
    <div><dt>Attempts</dt><dd>${message.attempts()}</dd></div>
    <div><dt>Received</dt><dd>${Text.time(message.receivedAt())} UTC</dd></div>
    <div><dt>${message.table() == FoundMessage.Table.INBOX ? "Settled" : "Stored"}</dt><dd>${Text.time(message.storedAt())} UTC</dd></div>
    @if(!message.keys().isEmpty())<div><dt>Keys</dt><dd>${message.keys()}</dd></div>@endif
    <div><dt>RocketMQ message ID</dt><dd>${message.messageId()}</dd></div>
  </dl>
  @if(message.table() == FoundMessage.Table.DEFERRED)
    <p>It waits in the database for its turn, so that it delays no other group. No action is needed.</p>
  @elseif(message.state().equals("dead"))
    <p><a href="${consumer}${Links.deadLetter(message.group(), message.position())}">Replay or discard this dead letter</a></p>
  @endif
  @if(view.content().error().isPresent())
    <pre class="error" tabindex="0" aria-label="Error">${layout.error(view.content().error().get())}</pre>
  @endif
  <h3>Payload</h3>
  @if(view.content().payload().isPresent())
    @template.body(body = layout.payload(view.content().payload().get()))
  @else
    <p class="empty">Only the fingerprint of the payload is stored.</p>
  @endif
  @if(view.content().result().isPresent())
    <h3>Result</h3>
    <pre class="body" tabindex="0" aria-label="Result">${layout.result(view.content().result().get())}</pre>
  @endif
</section>
