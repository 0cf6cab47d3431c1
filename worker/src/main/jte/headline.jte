@import dev.lanekeeper.worker.console.Frame
@import dev.lanekeeper.worker.console.Text
@import dev.lanekeeper.worker.consumer.Condition
@import java.util.List
@param Frame frame
@param List<Condition> conditions
@param String prefix = ""
<div id="headline">
  <h1 class="headline ${Text.tone(conditions.get(0))}">${prefix}${conditions.get(0).summary()}</h1>
  @if(!conditions.get(0).detail().isEmpty())<p class="lead">${frame.error(conditions.get(0).detail())}</p>@endif
  @for(Condition condition : conditions.subList(1, conditions.size()))
    <p class="lead"><strong class="headline ${Text.tone(condition)}">${condition.summary()}.</strong> ${frame.error(condition.detail())}</p>
  @endfor
</div>
