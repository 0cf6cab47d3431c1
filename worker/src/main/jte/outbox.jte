@import dev.lanekeeper.outbox.OutboxBacklog
@import dev.lanekeeper.worker.console.Text
@import java.util.List
@param List<OutboxBacklog> outbox
@if(!outbox.isEmpty())
  <section id="outbox">
    <h2>Unsent messages in the outbox</h2>
    <table>
      <thead><tr><th scope="col">Topic</th><th scope="col" class="right">Unsent</th><th scope="col" class="right">Oldest</th><th scope="col" class="right">Failed sends</th><th scope="col">Last error</th></tr></thead>
      <tbody>
      @for(OutboxBacklog backlog : outbox)
        <tr>
          <td data-label="Topic">${backlog.topic()}</td>
          <td data-label="Unsent" class="right">${Text.number(backlog.unsent())}</td>
          <td data-label="Oldest" class="right">${Text.age(backlog.oldestAge())}</td>
          <td data-label="Failed sends" class="right">${Text.number(backlog.failedSends())}</td>
          <td data-label="Last error">${backlog.relay().problem().orElse("–")}</td>
        </tr>
      @endfor
      </tbody>
    </table>
  </section>
@endif
