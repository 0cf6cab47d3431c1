@import dev.lanekeeper.worker.console.Frame
@import dev.lanekeeper.worker.console.Text
@import dev.lanekeeper.worker.consumer.Condition
@import dev.lanekeeper.worker.operate.ConsumerStatus
@import java.util.List
@param Frame frame
@param List<ConsumerStatus> statuses
!{ConsumerStatus worst = statuses.get(0);}
@template.layout(frame = frame, isLive = true, content = @`
  @template.headline(frame = frame, conditions = List.of(worst.headline()), prefix = worst.headline().kind() == Condition.Kind.OK ? "" : worst.consumerGroup() + ": ")
  <table class="rows">
    <thead><tr><th scope="col">Consumer group</th><th scope="col">State</th><th scope="col" class="right">Parked groups</th><th scope="col" class="right">Backlog</th><th scope="col" class="right">Deferred</th><th scope="col" class="right">Workers</th></tr></thead>
    <tbody>
    @for(ConsumerStatus status : statuses)
      <tr>
        <td data-label="Name"><a class="open name" href="${frame.links().consumer(status.consumerGroup())}">${status.consumerGroup()}</a></td>
        <td data-label="State">@for(Condition condition : status.conditions())<div class="headline ${Text.tone(condition)}">${condition.summary()}</div>@endfor</td>
        <td data-label="Parked groups" class="right">${Text.number(status.parked())}</td>
        <td data-label="Backlog" class="right">${status.backlog().isPresent() ? Text.number(status.backlog().getAsLong()) : "unknown"}</td>
        <td data-label="Deferred" class="right">${Text.number(status.deferredMessages())}</td>
        <td data-label="Workers" class="right">${status.reporting().size()}</td>
      </tr>
    @endfor
    </tbody>
  </table>
`)
